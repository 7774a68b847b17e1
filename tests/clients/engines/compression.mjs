// Sealpost runs on two database engines. The Durable Object ("the object") compresses each mail's content, which is
// JSON in the table `letters`. These tests check that queries give the same results as on uncompressed libSQL.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { describe, test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { mailHtml } from '../../../benches/html.ts';
import { request } from '../../e2e/control.mjs';
import { startObject } from '../object-server.mjs';
import { statements } from '../statements.mjs';
import { libsql, object, queryRows, runScript, seededRandom, transact } from './setup.mjs';

/** Pieces of text that could be mistaken for JSON syntax or an address, or be damaged by encoding. */
const FRAGMENTS = [
  '"',
  '\\',
  '\\"',
  '😀',
  'é',
  '語',
  '{}',
  '[',
  '":',
  ',',
  '$&',
  '\n',
  '\0',
  '\u2028',
  '\ufeff',
  '@',
  'a@b.c',
  '"secret":',
  "'",
  ' ',
];

const randomWord = (randomBelow) => Array.from({ length: 9 }, () => FRAGMENTS[randomBelow(FRAGMENTS.length)]).join('');

/** Returns the JSON of two mails: one with finished text, and one with data for a template. */
function randomContents(randomBelow) {
  const word = () => randomWord(randomBelow);
  const maybe = (value) => (randomBelow(2) ? value : undefined);
  const content = {
    from: maybe(word()),
    headers: { html: word() },
    html: maybe(word().repeat(900)),
    subject: word(),
    text: word().repeat(900),
  };
  const items = Array(300).fill({ [word()]: word(), secret: maybe(1) });
  const data = { big: 0, content, items, secret: maybe({ code: word() }) };
  // `JSON.parse` would round the large integer, move the key "9" and rewrite 1.0. Compression must preserve them.
  return [{ content }, { data }].map((body) =>
    JSON.stringify({ ...body, secret: maybe({ code: word() }), v: 1 }).replace(
      '"big":0',
      '"big":18446744073709551615,"9":1.0',
    ),
  );
}

/** Returns a truncated and a garbled copy of `json`. */
function damagedCopies(json, randomBelow) {
  const truncated = json.slice(0, randomBelow(json.length)).toWellFormed();
  const garbled = json.replace(FRAGMENTS[randomBelow(10)], randomWord(randomBelow));
  return [truncated, garbled].map((copy) => copy.replaceAll('\0', ''));
}

describe('a compressed content in the object', () => {
  const sqlOf = (name) => statements().find(({ file }) => file === `${name}.sql`).sql;
  const insertContentsSql = sqlOf('intake/record_contents');
  const searchContentsSql = sqlOf('operate/contents_to_search');
  const searchTextsSql = sqlOf('operate/texts_to_search');
  const listMailsSql = sqlOf('operate/reveal_mails');
  const idOf = (index) => `content-${index}`;
  /** Inserts the mails to which the contents belong. */
  const insertMails = (count) => [
    `INSERT INTO outbox (id, family, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause,
      letter_bytes, created_at, updated_at, relay_at) SELECT value, 'f', 'f', 1, 'k', 'team', value, 'pending', 'recorded', 1, 1, 1, 1 FROM json_each(:ids)`,
    { ids: JSON.stringify(Array.from({ length: count }, (_, index) => idOf(index))) },
  ];
  const toContentList = (contents) => JSON.stringify(contents.map((text, index) => ({ id: idOf(index), text })));
  const typicalContent = (seed, bytes) =>
    JSON.stringify({ content: { html: mailHtml(seed, bytes), subject: 'News' }, v: 1 });

  /**
   * Inserts the contents on both engines, and asserts that the `queries` return the same. Returns their
   * results, and the object's stored size divided by libSQL's.
   */
  async function compareEngines(contents, queries, what) {
    // The insert takes contents in a JSON list, except that a very long one is null there and comes as `:long_text`.
    // The last content always goes that way, so that both ways are tested.
    const allButLast = toContentList([...contents.slice(0, -1), null]);
    const write = [insertContentsSql, { letters: allButLast, long_text: contents.at(-1) }];
    const steps = [
      insertMails(contents.length),
      write,
      ['SELECT sum(length(CAST(body AS BLOB))) FROM letters'],
      ['SELECT body FROM letters'],
      ...queries,
    ];
    const runOn = async (engine) => {
      const [_mails, _contents, size, bodies, ...queryResults] = await transact(engine, steps, {
        end: 'ROLLBACK',
        version: 1,
      });
      return { storedBytes: size.rows[0][0], bodies: bodies.rows, results: queryResults.map(({ rows }) => rows) };
    };
    const onObject = await runOn(object);
    const onLibsql = await runOn(libsql);
    assert.ok(isDeepStrictEqual(onObject.bodies, onLibsql.bodies), what);
    assert.ok(isDeepStrictEqual(onObject.results, onLibsql.results), what);
    assert.ok(isDeepStrictEqual(onObject.bodies.flat(), contents), what);
    return { sizeRatio: onObject.storedBytes / onLibsql.storedBytes, results: onObject.results };
  }

  test('gives the same query and update results as on libSQL, for random and damaged JSON', async () => {
    // SQL must still see inside compressed JSON: to list mails with or without their template data, to read single
    // fields, and to change one.
    const queries = [
      ...[5_000, 500_000].map((max) => [listMailsSql, { ids: JSON.stringify([0, 1].map(idOf)), data_bytes_max: max }]),
      [
        `SELECT instr(body, '"secret":') > 0, body -> '$.secret', body -> '$.data.secret' <> 'null' IS 1, body -> '$.content.from' FROM letters`,
      ],
      ["UPDATE letters SET body = json_set(body, '$.secret', json_object('code', 'earlier')) RETURNING body"],
    ];
    for (let seed = 1; seed <= 40; seed += 1) {
      const randomBelow = seededRandom(seed);
      const contents = randomContents(randomBelow);
      const { sizeRatio } = await compareEngines(seed % 2 ? contents : contents.toReversed(), queries, `seed ${seed}`);
      assert.ok(sizeRatio < 0.2);
      const damaged = contents.flatMap((json) => damagedCopies(json, randomBelow));
      await compareEngines(damaged, [], `seed ${seed}, damaged`);
    }
  });

  test('is found by an address in it, and counts towards the page limit with its uncompressed size', async () => {
    const spellings = [
      '<a href="mailto:Ann.O+x@Example.org?subject=a">',
      '\nann.o+x@example.org.',
      '連絡先：ann.o+x@example.org、',
      'nobody',
      'x@y.z/ann.o+x@example.org',
    ];
    const contents = spellings.flatMap((text) => [
      { content: { html: mailHtml(1), text } },
      { data: { list: [mailHtml(2), text] } },
    ]);
    // `sealpost forget` runs both statements to find contents that may mention a person, one page of about `bytes_max`
    // at a time. The second covers mails to the site's team, to whom `insertMails` has addressed all of these.
    const searchAllMails = (bytes) => [
      searchContentsSql,
      { first: 99, rows_max: 99, literal: 'ann.o+x@example.org', recipient_hash: 'ann', bytes_max: bytes },
    ];
    const searchTeamMails = [
      searchTextsSql,
      {
        recipient_hash: 'ann',
        team_hash: 'team',
        // These stand for a piece from each side of an address's @. The object cannot test them in compressed content,
        // and returns it anyway. So that libSQL returns the same page, both words occur in the first two contents.
        local_word: 'subject',
        domain_label: 'example',
        after_kind: '',
        after_id: '',
        bytes_max: 40_000,
      },
    ];
    const { results } = await compareEngines(
      contents.map((json) => JSON.stringify(json)),
      [searchAllMails(1_000_000), searchAllMails(70_000), searchTeamMails],
    );
    // Eight contents have the address. Each has about 30 kB uncompressed, so three fill 70 kB and two fill 40 kB.
    assert.deepEqual(
      results.map(({ length }) => length),
      [8, 3, 2],
    );
  });

  test('is read back unchanged if it exceeds the row limit even after compression', async () => {
    await compareEngines(
      [JSON.stringify({ content: { html: randomBytes(1_600_000).toString('hex'), text: 'a' } })],
      [],
    );
  });

  for (const bytes of [2_400, 30_000]) {
    test(`replaces uncompressed content of ${bytes} bytes in a full object`, async (context) => {
      const fullObject = await startObject();
      context.after(fullObject.stop);
      const contents = Array.from({ length: 250 }, (_, seed) => typicalContent(seed, bytes));
      await runScript(
        fullObject,
        'CREATE TABLE letters (outbox_id TEXT NOT NULL PRIMARY KEY, body TEXT NOT NULL) STRICT',
      );
      await transact(
        fullObject,
        contents.map((body, index) => ['INSERT INTO letters VALUES (:id, :body)', { id: idOf(index), body }]),
      );
      const { before: bytesBefore, after: bytesAfter } = (await request(`${fullObject.url}/compress-when-full`)).body;
      assert.ok(bytesAfter < bytesBefore * 0.6, `${bytesBefore} bytes became ${bytesAfter}`);
      assert.ok(isDeepStrictEqual((await queryRows(fullObject, 'SELECT body FROM letters')).flat(), contents));
    });
  }
});
