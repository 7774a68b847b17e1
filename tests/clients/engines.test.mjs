// Sealpost runs the same SQL on two engines: libSQL, and the SQLite of a Durable Object ("the object"). These tests
// check that both give the same responses and query plans. tests/paths/plans.rs checks that those plans are efficient.
//
// The object stores two things differently, which no query may notice. Its rows hold at most 2 MB, so it moves long
// JSON strings into side tables. It also compresses each mail's content, which is JSON in the table `letters`.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { mailHtml } from '../../benches/html.ts';
import { root } from '../../npm/lib/paths.mjs';
import { startDatabase } from '../../npm/local/database.ts';
import { fromHrana, request, toHrana } from '../e2e/control.mjs';
import { startObject } from './object-server.mjs';
import { statements } from './statements.mjs';

const home = mkdtempSync(join(tmpdir(), 'sealpost-engines-'));
const libsql = await startDatabase({ listen: '127.0.0.1:0', file: join(home, 'a.db'), latencyMs: 0 });
const object = await startObject();
after(async () => {
  await Promise.all([libsql.close(), object.stop()]);
  rmSync(home, { recursive: true });
});

/** Sends one request in Hrana, libSQL's HTTP protocol. `version` is the schema version that the caller needs. */
async function post({ url }, hranaRequest, version = 0) {
  const body = { requests: [hranaRequest, { type: 'close' }] };
  const response = await request(`${url}/v3/pipeline`, { method: 'POST', headers: { version }, body });
  return response.body?.results[0];
}

const runScript = (engine, sql) =>
  post(engine, { type: 'sequence', sql: `BEGIN IMMEDIATE;\n${sql}\n;\nSELECT 1;\nCOMMIT;\n` });

/**
 * Runs a transaction in the form that src/db/hrana/request.rs writes. Each statement is `[sql, arguments by name]`.
 * Returns a result for each statement, or else the error with the index of the `failed` statement.
 */
async function transact(engine, sqlAndArgs, { end = 'COMMIT', version } = {}) {
  const toStatement = ([sql, args = {}]) => ({
    sql,
    named_args: Object.entries(args).map(([name, value]) => ({ name, value: toHrana(value) })),
  });
  // Each step runs only if the previous one succeeded. The final ROLLBACK runs if the transaction is still open.
  const steps = [{ sql: 'BEGIN IMMEDIATE' }, ...sqlAndArgs.map(toStatement), { sql: end }].map((stmt, index) => ({
    stmt,
    condition: index > 0 ? { type: 'ok', step: index - 1 } : null,
  }));
  steps.push({ stmt: { sql: 'ROLLBACK' }, condition: { type: 'not', cond: { type: 'is_autocommit' } } });
  const { response } = await post(engine, { type: 'batch', batch: { steps } }, version);
  const { step_results: results, step_errors: errors } = response.result;
  const failed = errors.findIndex(Boolean);
  // Leave out the steps added above: BEGIN at the start, and `end` and ROLLBACK at the end.
  if (failed >= 0) return { failed: failed - 1, ...errors[failed] };
  return results.slice(1, -2).map(({ cols, rows, affected_row_count: affected }) => ({
    columns: cols.map(({ name }) => name),
    rows: rows.map((row) => row.map(fromHrana)),
    affected,
  }));
}

async function queryRows(engine, sql, args) {
  const [result] = await transact(engine, [[sql, args]], { end: 'ROLLBACK' });
  return result.rows;
}

/** Returns a Lehmer generator, each call of which gives a pseudo-random number below `count`. */
function seededRandom(seed) {
  let state = seed;
  return (count) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % count;
  };
}

for (const engine of [libsql, object]) {
  await runScript(
    engine,
    'CREATE TABLE schema_migrations (version INTEGER PRIMARY KEY, serves_from, applied_at); INSERT INTO schema_migrations VALUES (1, 1, 1)',
  );
  for (const name of readdirSync(join(root, 'migrations')).filter((file) => /^\d/.test(file))) {
    assert.equal((await runScript(engine, readFileSync(join(root, 'migrations', name), 'utf8'))).type, 'ok', name);
  }
}

for (const [name, engine] of Object.entries({ libsql, object })) {
  describe(`the database interface on ${name}`, () => {
    // `pace`, the table of rate limits, serves as a scratch table. Inserting 'x' into `guards` always fails a CHECK.
    const insert = (bucket) => ['INSERT INTO pace (name, next_free_at) VALUES (:bucket, 1) RETURNING name', { bucket }];
    const hasRow = async (bucket) =>
      (await queryRows(engine, 'SELECT 1 FROM pace WHERE name = :bucket', { bucket })).length > 0;

    test('a transaction takes effect whole or not at all, and names the statement that failed', async () => {
      const refused = await transact(engine, [insert('a'), ["INSERT INTO guards VALUES ('x')"], insert('b')]);
      assert.deepEqual([refused.failed, refused.code], [1, 'SQLITE_CONSTRAINT']);
      const broken = await transact(engine, [insert('a'), insert('b'), ['SELECT nothing FROM pace']]);
      assert.equal(broken.failed, 2);
      assert.notEqual(broken.code, 'SQLITE_CONSTRAINT');
      assert.equal(await hasRow('a'), false);
      assert.equal(await hasRow('b'), false);
      await transact(engine, [insert('a'), insert('b')]);
      assert.equal(await hasRow('a'), true);
      assert.equal(await hasRow('b'), true);
    });

    test('a dry run returns its rows and keeps nothing', async () => {
      assert.deepEqual((await transact(engine, [insert('dry')], { end: 'ROLLBACK' }))[0].rows, [['dry']]);
      assert.equal(await hasRow('dry'), false);
    });

    test('a script that fails leaves nothing', async () => {
      assert.equal((await runScript(engine, "INSERT INTO pace VALUES ('script', 1); SELECT nothing")).type, 'error');
      assert.equal(await hasRow('script'), false);
    });

    test('CHECK constraints still apply after a successful or failed ADD COLUMN', async () => {
      await runScript(engine, 'CREATE TABLE widened (a)');
      // The column exists after the first round, so the later rounds fail.
      for (const type of ['ok', 'error', 'error', 'error']) {
        assert.equal((await runScript(engine, 'ALTER TABLE widened ADD COLUMN b TEXT;\nSELECT 1')).type, type);
        assert.equal((await transact(engine, [["INSERT INTO guards VALUES ('x')"]])).code, 'SQLITE_CONSTRAINT');
      }
    });

    test('changed rows are counted without triggers, and the next statement sees that count', async () => {
      const suppress =
        "INSERT INTO suppressions (recipient_hash, family, reason, created_at) VALUES ('a', '*', 'manual', 1)";
      const [inserted, counted, deleted] = await transact(engine, [
        [suppress],
        ['SELECT changes()'],
        ['DELETE FROM pace WHERE next_free_at < 0'],
      ]);
      assert.deepEqual([inserted.affected, counted.rows, counted.affected, deleted.affected], [1, [[1]], 0, 0]);
    });

    test('values are returned unchanged, and integers are bound as integers', async () => {
      for (const value of [
        null,
        0,
        -1,
        1_798_275_600_000,
        2n ** 63n - 1n,
        -(2n ** 63n),
        0.5,
        '',
        '12',
        ":a ? '-- é😀",
        Buffer.from([0, 255]),
      ]) {
        assert.deepEqual(await queryRows(engine, 'SELECT :value', { value }), [[value]]);
      }
      // Integers bound as floats would change these results. The quoted `:a` and the commented `:c` are not parameters.
      const sql =
        "SELECT typeof(:a), :a / :b, 'key.' || :a, :big - 9223372036854775806, CAST(7 AS TEXT) = :a, ':a' -- :c\nLIMIT :a / :b";
      assert.deepEqual(await queryRows(engine, sql, { a: 7, b: 2, big: 2n ** 63n - 1n }), [
        ['integer', 3, 'key.7', 1, 1, ':a'],
      ]);
      assert.deepEqual((await transact(engine, [['SELECT name AS a, 1 AS a FROM pace WHERE 0']]))[0].columns, [
        'a',
        'a',
      ]);
    });
  });
}

test('the object runs every statement with the same indexes as libSQL, and no index of `outbox` is unused', async () => {
  const differences = [];
  const listIndexes = "SELECT name FROM sqlite_schema WHERE tbl_name = 'outbox' AND sql LIKE 'CREATE INDEX%'";
  const unusedIndexes = new Set((await queryRows(object, listIndexes)).flat());
  for (const { file, sql, names } of statements()) {
    const args = Object.fromEntries(names.map((name) => [name.slice(1), 1]));
    // Keeps only the plan's table scans and index uses, without the wording that differs between the engines.
    const planOn = async (engine) => {
      const lines = (await queryRows(engine, `EXPLAIN QUERY PLAN ${sql}`, args)).map((row) =>
        row[3].replace(/COVERING |EXISTS | LEFT-JOIN|-\d+/g, ''),
      );
      return new Set(lines.filter((line) => /USING|^SCAN/.test(line) && !/VIRTUAL|CONSTANT|B-TREE/.test(line)));
    };
    // Every argument is 1, so even a valid statement may violate a constraint.
    const { code, message } = await transact(object, [[sql, args]], { end: 'ROLLBACK' });
    if (code && code !== 'SQLITE_CONSTRAINT') differences.push(`${file}: ${message}`);
    const objectPlan = await planOn(object);
    const libsqlPlan = await planOn(libsql);
    for (const line of objectPlan) unusedIndexes.delete(/INDEX (\w+)/.exec(line)?.[1]);
    for (const line of objectPlan.symmetricDifference(libsqlPlan)) {
      differences.push(`${file}, only in ${objectPlan.has(line) ? 'the object' : 'libSQL'}: ${line}`);
    }
  }
  assert.deepEqual([...differences, ...unusedIndexes], []);
});

describe('a body over 2 MB in the object', () => {
  /** Stores the JSON body of a provider request. The parameter name `long_text` lets the object split it. */
  const insertBody = (id, body) => [
    'INSERT INTO provider_requests VALUES (:id, 1, :long_text, 1) ON CONFLICT DO NOTHING',
    { id, long_text: body },
  ];
  const execute = (sql, args, options) => transact(object, [[sql, args]], { version: 1, ...options });
  const readBody = async (id) =>
    (await queryRows(object, 'SELECT body FROM provider_requests WHERE id = :id', { id }))[0][0];
  /** A part is one long string moved out of a body. It is stored in pieces of up to 500,000 characters. */
  const countPartsAndPieces = async () => {
    const sql = 'SELECT (SELECT count(*) FROM object_parts), count(*) FROM object_pieces';
    const [[parts, pieces]] = await queryRows(object, sql);
    return { parts, pieces };
  };

  test('is read back unchanged, whichever characters it contains', async () => {
    const pieces = ['"', '\\', '\\"', '😀', 'é', '{}', '[', '":', '$&', '\0', 'a'];
    for (let seed = 1; seed <= 6; seed += 1) {
      const randomBelow = seededRandom(seed);
      const text = (repeats) =>
        Array.from({ length: 7 }, () => pieces[randomBelow(pieces.length)])
          .join('')
          .repeat(repeats);
      const mail = (repeats) => ({ subject: text(1), html: text(repeats), more: [{ text: text(repeats) }] });
      const body = JSON.stringify(seed % 2 ? mail(150_000) : [{}, ...Array.from({ length: 99 }, () => mail(1_500))]);
      assert.ok(Buffer.byteLength(body) > 2_000_000);
      await execute(...insertBody('whole', body));
      assert.ok((await readBody('whole')) === body, `seed ${seed}`);
      await execute('DELETE FROM provider_requests');
    }
    assert.deepEqual(await countPartsAndPieces(), { parts: 0, pieces: 0 });
  });

  test('keeps its parts exactly as long as a row refers to them', async () => {
    const [one, other] = ['a', 'b'].map((character) => ({ html: character.repeat(1_200_000) }));
    await execute(...insertBody('first', JSON.stringify([one, other])), { end: 'ROLLBACK' });
    assert.deepEqual(await countPartsAndPieces(), { parts: 0, pieces: 0 });
    await execute(...insertBody('first', JSON.stringify([one, other])));
    // A duplicate insert must store no further parts.
    await execute(...insertBody('first', JSON.stringify([one, other])));
    await execute(
      "INSERT INTO provider_requests SELECT 'copy', 1, json_replace(body, '$[0]', json_object()), 1 FROM provider_requests",
    );
    // Both rows share the same two parts, of three pieces each. The next two changes drop all references to `one`.
    assert.deepEqual(await countPartsAndPieces(), { parts: 2, pieces: 6 });
    await execute("UPDATE provider_requests SET body = json_replace(body, '$[0]', json_object())");
    await execute("DELETE FROM provider_requests WHERE id = 'first'");
    assert.deepEqual(await countPartsAndPieces(), { parts: 1, pieces: 3 });
    assert.ok((await readBody('copy')) === JSON.stringify([{}, other]));
    assert.ok(
      (await queryRows(object, 'SELECT substr(body, 1, 200) AS body_start FROM provider_requests'))[0][0].length <= 200,
    );
  });

  test('is refused under any parameter name but long_text', async () => {
    assert.equal((await execute('SELECT length(:text)', { text: 'é'.repeat(1_000_001) })).code, 'SQLITE_TOOBIG');
  });
});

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
   * Inserts the contents on both engines, and asserts that the statements `reads` return the same. Returns their
   * results, and the object's stored size divided by libSQL's.
   */
  async function compareEngines(contents, reads, what) {
    // Cover both ways to pass content: in the JSON list, and separately as `:long_text` for an item that is null.
    const write = [insertContentsSql, { letters: toContentList(contents.with(-1, null)), long_text: contents.at(-1) }];
    const steps = [
      insertMails(contents.length),
      write,
      ['SELECT sum(length(CAST(body AS BLOB))) FROM letters'],
      ['SELECT body FROM letters'],
      ...reads,
    ];
    const runOn = async (engine) => {
      const [_mails, _contents, size, bodies, ...readResults] = await transact(engine, steps, {
        end: 'ROLLBACK',
        version: 1,
      });
      return { storedBytes: size.rows[0][0], bodies: bodies.rows, results: readResults.map(({ rows }) => rows) };
    };
    const onObject = await runOn(object);
    const onLibsql = await runOn(libsql);
    assert.ok(isDeepStrictEqual(onObject.bodies, onLibsql.bodies), what);
    assert.ok(isDeepStrictEqual(onObject.results, onLibsql.results), what);
    assert.ok(isDeepStrictEqual(onObject.bodies.flat(), contents), what);
    return { sizeRatio: onObject.storedBytes / onLibsql.storedBytes, results: onObject.results };
  }

  test('gives the same query and update results as on libSQL, for random and damaged JSON', async () => {
    const pieces = [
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
    for (let seed = 1; seed <= 40; seed += 1) {
      const randomBelow = seededRandom(seed);
      const word = () => Array.from({ length: 9 }, () => pieces[randomBelow(pieces.length)]).join('');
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
      const contents = [{ content }, { data }].map((body) =>
        JSON.stringify({ ...body, secret: maybe({ code: word() }), v: 1 }).replace(
          '"big":0',
          '"big":18446744073709551615,"9":1.0',
        ),
      );
      // SQL must still see inside compressed JSON: to list mails with or without their template data, to read single
      // fields, and to change one.
      const reads = [
        ...[5_000, 500_000].map((max) => [
          listMailsSql,
          { ids: JSON.stringify([0, 1].map(idOf)), data_bytes_max: max },
        ]),
        [
          `SELECT instr(body, '"secret":') > 0, body -> '$.secret', body -> '$.data.secret' <> 'null' IS 1, body -> '$.content.from' FROM letters`,
        ],
        ["UPDATE letters SET body = json_set(body, '$.secret', json_object('code', 'earlier')) RETURNING body"],
      ];
      assert.ok(
        (await compareEngines(seed % 2 ? contents : contents.toReversed(), reads, `seed ${seed}`)).sizeRatio < 0.2,
      );
      const damaged = contents.flatMap((json) => [
        json.slice(0, randomBelow(json.length)).toWellFormed(),
        json.replace(pieces[randomBelow(10)], word()),
      ]);
      await compareEngines(
        damaged.map((json) => json.replaceAll('\0', '')),
        [],
        `seed ${seed}, damaged`,
      );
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
        word: 'subject',
        label: 'example',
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
    test(`replaces uncompressed content of ${bytes} bytes in a full object, on which release 0.4.0 then does not start`, async (context) => {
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
      // 0.4.0 cannot read compressed content, and starts only if `object_mark` has one row. Compression adds a second.
      const countMarks = async () => (await queryRows(fullObject, 'SELECT mark FROM object_mark')).length;
      assert.equal(await countMarks(), 1);
      const { before: bytesBefore, after: bytesAfter } = (await request(`${fullObject.url}/compress-when-full`)).body;
      assert.ok(bytesAfter < bytesBefore * 0.6, `${bytesBefore} bytes became ${bytesAfter}`);
      assert.ok(isDeepStrictEqual((await queryRows(fullObject, 'SELECT body FROM letters')).flat(), contents));
      assert.equal(await countMarks(), 2);
    });
  }
});

test('the object runs nothing for a caller that needs a newer schema', async () => {
  // The setup recorded schema version 1, and this request needs version 2.
  assert.equal(await post(object, { type: 'sequence', sql: 'CREATE TABLE early (a)' }, 2), undefined);
  assert.deepEqual(await queryRows(object, "SELECT 1 FROM sqlite_schema WHERE name = 'early'"), []);
});
