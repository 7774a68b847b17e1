// Tests the rows of migrations on the free plan: what `deploy` foresees, and what a failing one may take.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { convertV4MiniflareOptions, Miniflare } from 'miniflare';
import { judgeLargeJob, largeJobOf, PASSES } from '../../npm/deploy/job-rows.ts';
import { root } from '../../npm/lib/paths.mjs';
import { DAY_MS, HOUR_MS, startFreeStack } from './free-plan.mjs';

const MAILS = 4_000;
const ADD_MAILS = `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${MAILS})
  INSERT INTO outbox (id, idempotency_key, status, settled_at, pruned_at, family, cause, fingerprint, fingerprint_version,
    fingerprint_secret_id, recipient_hash, letter_bytes, created_at, updated_at)
  SELECT 'ntc_mail_' || i, i, 'canceled', i, i, 'notice', 'recorded', i, 1, 'k1', i, 1800, i, i FROM n;
  INSERT INTO intent_keys (key, secret_id, outbox_id) SELECT lower(hex(randomblob(32))), 'k1', id FROM outbox;`;
const scripts = readdirSync(join(root, 'migrations'))
  .filter((name) => /^\d/.test(name))
  .map((name) => readFileSync(join(root, 'migrations', name), 'utf8'));

/** Unlike `exec`, the experimental `ingest` reports the rows of all statements. */
const MEASURING_WORKER = `export class Measure {
    constructor({ storage }) { this.sql = storage.sql; }
    async fetch(request) { return Response.json((await request.json()).map((script) => this.sql.ingest(script))); }
  }
  export default { fetch: (request, env) => env.MEASURE.getByName(request.url).fetch(request) };`;

test('each migration reads the mails as often as deploy assumes, and writes no row for them', async (context) => {
  const runtime = new Miniflare(
    convertV4MiniflareOptions({
      host: '127.0.0.1',
      cf: false,
      modules: true,
      compatibilityDate: '2026-11-01',
      compatibilityFlags: ['experimental'],
      script: MEASURING_WORKER,
      durableObjects: { MEASURE: { className: 'Measure', useSQLite: true } },
    }),
  );
  context.after(() => runtime.dispose());
  const measure = async (name, list) =>
    (await runtime.dispatchFetch(`http://127.0.0.1/${name}`, { method: 'POST', body: JSON.stringify(list) })).json();
  const oldest = 21;
  const migrate = async (name, ...rows) => {
    await measure(name, [
      'CREATE TABLE schema_migrations (version, serves_from);',
      ...scripts.slice(0, oldest),
      ...rows,
    ]);
    return measure(name, scripts.slice(oldest));
  };
  // Renaming a column reads and writes the whole schema, however few mails there are.
  const withoutMails = await migrate('empty');
  for (const [index, { rowsRead, rowsWritten }] of (await migrate('full', ADD_MAILS)).entries()) {
    const version = oldest + index + 1;
    const passes = (rowsRead - withoutMails[index].rowsRead) / MAILS;
    assert.equal(Math.abs(Math.round(passes)), PASSES[version] ?? 0, `PASSES of migration ${version}`);
    assert.equal(rowsWritten, withoutMails[index].rowsWritten, `migration ${version} writes rows for mails`);
  }
});

const now = 100 * DAY_MS + HOUR_MS;
const factsOf = (schema, report, database = 'object') => ({
  now,
  cloudflarePlan: 'free',
  environment: { database: 'object', durableObjectBinding: {}, deployCommand: 'npx sealpost deploy' },
  running: {
    database,
    vars: {},
    databaseReport: { migrations: Array(schema + 1), holdsData: true, phase: 'in_use', ...report },
  },
});

test('deploy refuses the migrations that do not fit, and lets a project of a year upgrade', () => {
  const judge = (schema, report) => judgeLargeJob(factsOf(schema, report), 365_000).join(' ');
  assert.match(judge(31, { lastBackupAt: now - 2 * HOUR_MS }), /^rows .* reads about 1,825,000 rows/);
  assert.match(judge(28, { lastBackupAt: now - 2 * HOUR_MS }), /^rows /);
  assert.throws(() => judge(28, { lastBackupAt: now }), /Nothing was uploaded.\nDeploy after 00:00 UTC.*\$5/);
  assert.throws(() => judge(21), /one release a day/);
  assert.throws(() => judge(31, { dayRows: { spare: { read: 1_000 } } }), /spare about 1,000 today/);
  assert.match(judgeLargeJob(factsOf(21), undefined)[1], /nothing shows/);
  assert.equal(largeJobOf(factsOf(scripts.length)), undefined);
  assert.equal(largeJobOf({ ...factsOf(21), cloudflarePlan: 'paid' }), undefined);
});

test('deploy refuses a move that no free day can restore', () => {
  const move = factsOf(scripts.length, { phase: 'closed' }, 'turso');
  assert.deepEqual([judgeLargeJob(move, 2_000)[0], judgeLargeJob(move, 6_000)[0]], ['rows', 'warning']);
  assert.throws(() => judgeLargeJob(move, 12_000), /Nothing was uploaded.*\$5.*--reopen/s);
  assert.equal(largeJobOf({ ...move, abandonFlag: 'leave-mails' }), undefined);
  // This deployment gives a move up.
  assert.equal(largeJobOf(factsOf(scripts.length, { phase: 'restoring' }, 'turso')), undefined);
});

test("a move is decided while the database is open, by the mails' contents and the former object's rows", () => {
  const judge = (contents, report) => judgeLargeJob(factsOf(scripts.length, report, 'former'), 6_000, contents);
  assert.match(judge(1_000).join(' '), /^rows .* about 82,000 rows/);
  assert.throws(() => judge(1_400), /about 90,800 rows.*today\. Nothing was uploaded.*back\.$/s);
  assert.throws(() => judge(1_000, { dayRows: { used: { written: 20_000 } } }), /70,000 today.*after 00:00 UTC/);
});

test('a failing migration is tried twice, and then only after a wait', async (context) => {
  const { stack, hibernate, rows } = await startFreeStack();
  context.after(() => stack.stop());
  await stack.fetch('/health');
  // The newest migration now fails, because its tables exist.
  await stack.sql(`DELETE FROM schema_migrations WHERE version = ${scripts.length}`);
  // Each attempt's script has its own time.
  const attemptsAfterRequest = async () => {
    await hibernate();
    assert.equal((await stack.fetch('/health')).status, 503);
    const { body } = await stack.fetch('/__test/statements', { method: 'POST', body: {} });
    return body.filter((text) => text.includes(`applied_at) VALUES (${scripts.length},`)).length - 1;
  };
  await attemptsAfterRequest();
  assert.equal(await attemptsAfterRequest(), 2);
  const before = await rows();
  assert.equal(await attemptsAfterRequest(), 2);
  const read = (await rows()).read - before.read;
  assert.ok(read < 500, `a request reads ${read} rows`);
  await stack.clock.advance(HOUR_MS);
  assert.equal(await attemptsAfterRequest(), 3);
});
