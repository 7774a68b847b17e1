// Compares the two database engines, libSQL and a Durable Object's SQLite: the same requests must get the same
// responses, and every statement the same query plan. tests/paths/plans.rs checks that those plans are efficient. The
// object's splitting of long values and its compression of contents (the table `letters`) must be invisible to SQL.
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
const [libsql, object] = [
  await startDatabase({ listen: '127.0.0.1:0', file: join(home, 'a.db'), latencyMs: 0 }),
  await startObject(),
];
after(async () => {
  await Promise.all([libsql.close(), object.stop()]);
  rmSync(home, { recursive: true });
});

/** Sends one request in Hrana, libSQL's HTTP protocol. `version` is the schema version that the caller needs. */
const post = async ({ url }, first, version = 0) =>
  (
    await request(`${url}/v3/pipeline`, {
      method: 'POST',
      headers: { version },
      body: { requests: [first, { type: 'close' }] },
    })
  ).body?.results[0];
const script = (engine, sql) =>
  post(engine, { type: 'sequence', sql: `BEGIN IMMEDIATE;\n${sql}\n;\nSELECT 1;\nCOMMIT;\n` });

/**
 * Runs a transaction in the form that src/db/hrana/request.rs writes. Each statement is `[sql, arguments by name]`.
 * Returns a result for each statement, or else the error with the index of the `failed` statement.
 */
async function run(engine, list, { end = 'COMMIT', version } = {}) {
  const named = ([sql, args = {}]) => ({
    sql,
    named_args: Object.entries(args).map(([name, value]) => ({ name, value: toHrana(value) })),
  });
  const steps = [{ sql: 'BEGIN IMMEDIATE' }, ...list.map(named), { sql: end }].map((stmt, at) => ({
    stmt,
    condition: at > 0 ? { type: 'ok', step: at - 1 } : null,
  }));
  steps.push({ stmt: { sql: 'ROLLBACK' }, condition: { type: 'not', cond: { type: 'is_autocommit' } } });
  const { step_results: results, step_errors: errors } = (
    await post(engine, { type: 'batch', batch: { steps } }, version)
  ).response.result;
  const failed = errors.findIndex(Boolean);
  // Leave out the steps added above: BEGIN at the start, and `end` and ROLLBACK at the end.
  if (failed >= 0) return { failed: failed - 1, ...errors[failed] };
  return results.slice(1, -2).map(({ cols, rows, affected_row_count: affected }) => ({
    columns: cols.map(({ name }) => name),
    rows: rows.map((row) => row.map(fromHrana)),
    affected,
  }));
}
const rows = async (engine, sql, args) => (await run(engine, [[sql, args]], { end: 'ROLLBACK' }))[0].rows;

for (const engine of [libsql, object]) {
  await script(
    engine,
    'CREATE TABLE schema_migrations (version INTEGER PRIMARY KEY, serves_from, applied_at); INSERT INTO schema_migrations VALUES (1, 1, 1)',
  );
  for (const name of readdirSync(join(root, 'migrations')).filter((each) => /^\d/.test(each))) {
    assert.equal((await script(engine, readFileSync(join(root, 'migrations', name), 'utf8'))).type, 'ok', name);
  }
}

for (const [name, engine] of Object.entries({ libsql, object })) {
  describe(`the database interface on ${name}`, () => {
    // `pace`, the table of rate limits, serves as a scratch table. Inserting 'x' into `guards` always fails a CHECK.
    const insert = (bucket) => ['INSERT INTO pace (name, next_free_at) VALUES (:bucket, 1) RETURNING name', { bucket }];
    const has = async (bucket) =>
      (await rows(engine, 'SELECT 1 FROM pace WHERE name = :bucket', { bucket })).length > 0;

    test('a transaction takes effect whole or not at all, and names the statement that failed', async () => {
      const refused = await run(engine, [insert('a'), ["INSERT INTO guards VALUES ('x')"], insert('b')]);
      assert.deepEqual([refused.failed, refused.code], [1, 'SQLITE_CONSTRAINT']);
      const broken = await run(engine, [insert('a'), insert('b'), ['SELECT nothing FROM pace']]);
      assert.deepEqual(
        [broken.failed, broken.code === 'SQLITE_CONSTRAINT', await has('a'), await has('b')],
        [2, false, false, false],
      );
      await run(engine, [insert('a'), insert('b')]);
      assert.deepEqual([await has('a'), await has('b')], [true, true]);
    });

    test('a dry run returns its rows and keeps nothing', async () => {
      assert.deepEqual((await run(engine, [insert('dry')], { end: 'ROLLBACK' }))[0].rows, [['dry']]);
      assert.equal(await has('dry'), false);
    });

    test('a script that fails leaves nothing', async () => {
      assert.equal((await script(engine, "INSERT INTO pace VALUES ('script', 1); SELECT nothing")).type, 'error');
      assert.equal(await has('script'), false);
    });

    test('CHECK constraints still apply after a successful or failed ADD COLUMN', async () => {
      await script(engine, 'CREATE TABLE widened (a)');
      // The column exists after the first round, so the later rounds fail.
      for (const type of ['ok', 'error', 'error', 'error']) {
        assert.equal((await script(engine, 'ALTER TABLE widened ADD COLUMN b TEXT;\nSELECT 1')).type, type);
        assert.equal((await run(engine, [["INSERT INTO guards VALUES ('x')"]])).code, 'SQLITE_CONSTRAINT');
      }
    });

    test('changed rows are counted without triggers, and the next statement sees that count', async () => {
      const suppress =
        "INSERT INTO suppressions (recipient_hash, family, reason, created_at) VALUES ('a', '*', 'manual', 1)";
      const [made, next, none] = await run(engine, [
        [suppress],
        ['SELECT changes()'],
        ['DELETE FROM pace WHERE next_free_at < 0'],
      ]);
      assert.deepEqual([made.affected, next.rows, next.affected, none.affected], [1, [[1]], 0, 0]);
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
        assert.deepEqual(await rows(engine, 'SELECT :value', { value }), [[value]]);
      }
      // Integers bound as floats would change these results. The quoted `:a` and the commented `:c` are not parameters.
      const sql =
        "SELECT typeof(:a), :a / :b, 'key.' || :a, :big - 9223372036854775806, CAST(7 AS TEXT) = :a, ':a' -- :c\nLIMIT :a / :b";
      assert.deepEqual(await rows(engine, sql, { a: 7, b: 2, big: 2n ** 63n - 1n }), [
        ['integer', 3, 'key.7', 1, 1, ':a'],
      ]);
      assert.deepEqual((await run(engine, [['SELECT name AS a, 1 AS a FROM pace WHERE 0']]))[0].columns, ['a', 'a']);
    });
  });
}

test('the object runs every statement with the same indexes as libSQL, and no index of `outbox` is unused', async () => {
  const differing = [];
  const unused = new Set(
    (
      await rows(object, "SELECT name FROM sqlite_schema WHERE tbl_name = 'outbox' AND sql LIKE 'CREATE INDEX%'")
    ).flat(),
  );
  for (const { file, sql, names } of statements()) {
    const args = Object.fromEntries(names.map((name) => [name.slice(1), 1]));
    // Keeps only the plan's table scans and index uses, without the wording that differs between the engines.
    const plan = async (engine) => {
      const lines = (await rows(engine, `EXPLAIN QUERY PLAN ${sql}`, args)).map((row) =>
        row[3].replace(/COVERING |EXISTS | LEFT-JOIN|-\d+/g, ''),
      );
      return new Set(lines.filter((line) => /USING|^SCAN/.test(line) && !/VIRTUAL|CONSTANT|B-TREE/.test(line)));
    };
    // Every argument is 1, so even a valid statement may violate a constraint.
    const { code, message } = await run(object, [[sql, args]], { end: 'ROLLBACK' });
    if (code && code !== 'SQLITE_CONSTRAINT') differing.push(`${file}: ${message}`);
    const [own, other] = [await plan(object), await plan(libsql)];
    for (const line of own) unused.delete(/INDEX (\w+)/.exec(line)?.[1]);
    differing.push(
      ...[...own.symmetricDifference(other)].map(
        (line) => `${file}, only in ${own.has(line) ? 'the object' : 'libSQL'}: ${line}`,
      ),
    );
  }
  assert.deepEqual([...differing, ...unused], []);
});

describe('a body over 2 MB in the object', () => {
  const write = (id, body) => [
    'INSERT INTO provider_requests VALUES (:id, 1, :long_text, 1) ON CONFLICT DO NOTHING',
    { id, long_text: body },
  ];
  const change = (sql, args, more) => run(object, [[sql, args]], { version: 1, ...more });
  const read = async (id) => (await rows(object, 'SELECT body FROM provider_requests WHERE id = :id', { id }))[0][0];
  /** Counts the parts (long values moved out of a body), and the pieces of 500,000 characters that store them. */
  const stored = async () =>
    (await rows(object, 'SELECT (SELECT count(*) FROM object_parts), count(*) FROM object_pieces'))[0];

  test('comes back whole, whatever its strings hold', async () => {
    const pieces = ['"', '\\', '\\"', '😀', 'é', '{}', '[', '":', '$&', '\0', 'a'];
    for (let seed = 1; seed <= 6; seed += 1) {
      let state = seed;
      // A seeded Lehmer generator, which returns a random number below `count`.
      const next = (count) => {
        state = (state * 48_271) % 2_147_483_647;
        return state % count;
      };
      const text = (repeats) =>
        Array.from({ length: 7 }, () => pieces[next(pieces.length)])
          .join('')
          .repeat(repeats);
      const mail = (repeats) => ({ subject: text(1), html: text(repeats), more: [{ text: text(repeats) }] });
      const body = JSON.stringify(seed % 2 ? mail(150_000) : [{}, ...Array.from({ length: 99 }, () => mail(1_500))]);
      assert.ok(Buffer.byteLength(body) > 2_000_000);
      await change(...write('whole', body));
      assert.ok((await read('whole')) === body, `seed ${seed}`);
      await change('DELETE FROM provider_requests');
    }
    assert.deepEqual(await stored(), [0, 0]);
  });

  test('keeps its parts exactly as long as a row refers to them', async () => {
    const [one, other] = ['a', 'b'].map((character) => ({ html: character.repeat(1_200_000) }));
    await change(...write('first', JSON.stringify([one, other])), { end: 'ROLLBACK' });
    assert.deepEqual(await stored(), [0, 0]);
    for (const _duplicate of [false, true]) await change(...write('first', JSON.stringify([one, other])));
    await change(
      "INSERT INTO provider_requests SELECT 'copy', 1, json_replace(body, '$[0]', json_object()), 1 FROM provider_requests",
    );
    // Both rows share the same two parts, of three pieces each. The next two changes drop all references to `one`.
    assert.deepEqual(await stored(), [2, 6]);
    await change("UPDATE provider_requests SET body = json_replace(body, '$[0]', json_object())");
    await change("DELETE FROM provider_requests WHERE id = 'first'");
    assert.deepEqual(await stored(), [1, 3]);
    assert.ok((await read('copy')) === JSON.stringify([{}, other]));
    assert.ok(
      (await rows(object, 'SELECT substr(body, 1, 200) AS body_start FROM provider_requests'))[0][0].length <= 200,
    );
  });

  test('is refused under any parameter name but long_text', async () => {
    assert.equal((await change('SELECT length(:text)', { text: 'é'.repeat(1_000_001) })).code, 'SQLITE_TOOBIG');
  });
});

describe('a compressed content in the object', () => {
  const sqlOf = (name) => statements().find(({ file }) => file === `${name}.sql`).sql;
  const [record, search, texts, list] = [
    'intake/record_contents',
    'operate/contents_to_search',
    'operate/texts_to_search',
    'operate/reveal_mails',
  ].map(sqlOf);
  const idOf = (at) => `content-${at}`;
  /** Inserts the mails to which the contents belong. */
  const mails = (count) => [
    `INSERT INTO outbox (id, family, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause,
      letter_bytes, created_at, updated_at, relay_at) SELECT value, 'f', 'f', 1, 'k', 'team', value, 'pending', 'recorded', 1, 1, 1, 1 FROM json_each(:ids)`,
    { ids: JSON.stringify(Array.from({ length: count }, (_, at) => idOf(at))) },
  ];
  const listed = (contents) => JSON.stringify(contents.map((text, at) => ({ id: idOf(at), text })));
  const ordinary = (seed, bytes) => JSON.stringify({ content: { html: mailHtml(seed, bytes), subject: 'News' }, v: 1 });

  /**
   * Inserts the contents on both engines, the last one as `:long_text`, and asserts that `reads` return the same.
   * Returns their results, and the object's stored size as a share of libSQL's.
   */
  async function compare(contents, reads, what) {
    const write = [record, { letters: listed(contents.with(-1, null)), long_text: contents.at(-1) }];
    const steps = [
      mails(contents.length),
      write,
      ['SELECT sum(length(CAST(body AS BLOB))) FROM letters'],
      ['SELECT body FROM letters'],
      ...reads,
    ];
    const on = async (engine) =>
      (await run(engine, steps, { end: 'ROLLBACK', version: 1 })).slice(2).map((result) => result.rows);
    // Each engine's first result is one cell with the stored size. `own` and `other` are the remaining results.
    const [[[[stored]], ...own], [[[whole]], ...other]] = [await on(object), await on(libsql)];
    assert.ok(isDeepStrictEqual(own, other) && isDeepStrictEqual(own[0].flat(), contents), what);
    return { share: stored / whole, results: own.slice(1) };
  }

  test('is read, cut and changed as on libSQL, whatever it holds', async () => {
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
      let state = seed;
      const next = (count) => {
        state = (state * 48_271) % 2_147_483_647;
        return state % count;
      };
      const word = () => Array.from({ length: 9 }, () => pieces[next(pieces.length)]).join('');
      const maybe = (value) => (next(2) ? value : undefined);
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
      const reads = [
        ...[5_000, 500_000].map((max) => [list, { ids: JSON.stringify([0, 1].map(idOf)), data_bytes_max: max }]),
        [
          `SELECT instr(body, '"secret":') > 0, body -> '$.secret', body -> '$.data.secret' <> 'null' IS 1, body -> '$.content.from' FROM letters`,
        ],
        ["UPDATE letters SET body = json_set(body, '$.secret', json_object('code', 'earlier')) RETURNING body"],
      ];
      assert.ok((await compare(seed % 2 ? contents : contents.toReversed(), reads, `seed ${seed}`)).share < 0.2);
      const damaged = contents.flatMap((json) => [
        json.slice(0, next(json.length)).toWellFormed(),
        json.replace(pieces[next(10)], word()),
      ]);
      await compare(
        damaged.map((json) => json.replaceAll('\0', '')),
        [],
        `seed ${seed}, damaged`,
      );
    }
  });

  test('is found by an address in it, and fills a page by its full size', async () => {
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
    // Both statements find contents that may mention a person, one page of about `bytes_max` at a time. `team` runs the
    // one that `sealpost forget` uses.
    const page = (bytes) => [
      search,
      { first: 99, rows_max: 99, literal: 'ann.o+x@example.org', recipient_hash: 'ann', bytes_max: bytes },
    ];
    const team = [
      texts,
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
    const { results } = await compare(
      contents.map((json) => JSON.stringify(json)),
      [page(1_000_000), page(70_000), team],
    );
    // Eight contents have the address. Each has about 30 kB uncompressed, so three fill 70 kB and two fill 40 kB.
    assert.deepEqual(
      results.map(({ length }) => length),
      [8, 3, 2],
    );
  });

  test('may still be too long for one row', async () => {
    await compare([JSON.stringify({ content: { html: randomBytes(1_600_000).toString('hex'), text: 'a' } })], []);
  });

  for (const bytes of [2_400, 30_000]) {
    test(`replaces uncompressed content of ${bytes} bytes in a full object, on which release 0.4.0 then does not start`, async (context) => {
      const full = await startObject();
      context.after(full.stop);
      const contents = Array.from({ length: 250 }, (_, seed) => ordinary(seed, bytes));
      await script(full, 'CREATE TABLE letters (outbox_id TEXT NOT NULL PRIMARY KEY, body TEXT NOT NULL) STRICT');
      await run(
        full,
        contents.map((body, at) => ['INSERT INTO letters VALUES (:id, :body)', { id: idOf(at), body }]),
      );
      // 0.4.0 cannot read compressed content, and starts only if `object_mark` has one row. Compression adds a second.
      const marks = async () => (await rows(full, 'SELECT mark FROM object_mark')).length;
      assert.equal(await marks(), 1);
      const { before, after: left } = (await request(`${full.url}/compress-when-full`)).body;
      assert.ok(left < before * 0.6, `${before} bytes became ${left}`);
      assert.ok(isDeepStrictEqual((await rows(full, 'SELECT body FROM letters')).flat(), contents));
      assert.equal(await marks(), 2);
    });
  }
});

test('the object runs nothing for a caller that needs a newer schema', async () => {
  // The setup recorded schema version 1, and this request needs version 2.
  assert.equal(await post(object, { type: 'sequence', sql: 'CREATE TABLE early (a)' }, 2), undefined);
  assert.deepEqual(await rows(object, "SELECT 1 FROM sqlite_schema WHERE name = 'early'"), []);
});
