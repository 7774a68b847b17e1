// Records what a released Worker leaves in its database: `node tests/stored/record.mjs` (see README.md).
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { recordAppOutbox } from './app-outbox.ts';
import { URGENT } from './arrival.ts';
import { BACKUP_SETTINGS } from './backup.ts';
import { LIMITS } from './guards.ts';
import { SETTINGS, makeStages } from './stages.mjs';

const { values: options } = parseArgs({
  options: {
    /** The commit whose Worker writes. */
    commit: { type: 'string', default: '3605104' },
    /** A checkout of that commit that is built already, instead of a fresh one. */
    checkout: { type: 'string' },
    /** Where the files go. */
    out: { type: 'string', default: import.meta.dirname },
  },
});

const root = resolve(import.meta.dirname, '..', '..');

/** What an operator's or an app's request for lists is answered with, beside the single mails. */
const LISTS = [
  '/v1/alarms',
  '/v1/audit?first=oldest&limit=100',
  '/v1/flows/applications?state=all',
  '/v1/flows/invitations?programmeId=programme-in_paused_family',
  '/v1/flows/invitations?programmeId=programme-invited',
  '/v1/intents?ids=letter-adopted,letter-mended,letter-refused,letter-waiting',
  '/v1/parking',
  '/v1/parking?state=discarded',
  '/v1/parking?state=replayed',
  '/v1/pauses',
  '/v1/queues/main/dead-letters',
  '/v1/rates?days=30',
  '/v1/reconciliation',
  '/v1/replays/backlog',
  '/v1/replays/old-system',
  '/v1/suppressions?all=true',
  '/v1/unknown',
  '/v1/webhook/undelivered?limit=100',
];

/** The apps whose own view is recorded: their mails of Resend's API, and their feed. */
const APPS = ['producer', 'bare', 'shop', 'blog', 'club', 'store', 'capped'];

/** Those of them that read the feed; the others would find the same events as the first. */
const FEED_READERS = ['producer', 'blog', 'club'];

if (options.checkout) {
  await record(resolve(options.checkout));
} else {
  const home = mkdtempSync(join(tmpdir(), 'sealpost-stored-'));
  const checkout = join(home, 'checkout');
  try {
    build(options.commit, checkout);
    await record(checkout);
  } finally {
    // A compiler that was interrupted may still be writing.
    rmSync(home, { recursive: true, force: true, maxRetries: 10 });
    execFileSync('git', ['worktree', 'prune'], { cwd: root });
  }
}

/** A fresh checkout of a commit, with the Worker and the local servers built by its own scripts. */
function build(commit, folder) {
  const run = (program, args, cwd = folder) => execFileSync(program, args, { cwd, stdio: 'inherit' });
  // Another commit's build does not belong into a folder that is shared.
  delete process.env.CARGO_TARGET_DIR;
  run('git', ['worktree', 'add', '--detach', folder, commit], root);
  // The Worker's libraries that were compiled here before need not be compiled again.
  const compiled = join(root, 'target-wasm');
  if (existsSync(compiled)) cpSync(compiled, join(folder, 'target-wasm'), { recursive: true, preserveTimestamps: true });
  run('npm', ['run', 'build']);
}

async function record(folder) {
  const commit = execFileSync('git', ['rev-parse', '--short=7', 'HEAD'], { cwd: folder, encoding: 'utf8' }).trim();
  const from = (path) => import(pathToFileURL(join(folder, path)).href);
  const { startStack, until } = await from('tests/e2e/harness.mjs');
  const { compileProject, writeProject } = await from('npm/lib/project.mjs');
  const { bodyOf, serve } = await from('npm/local/serve.ts');
  const { client } = await from('tests/client/hand.mjs');
  const stack = await startStack();
  // The endpoint of the app `blog` is broken.
  const posted = new Set();
  const app = await serve('127.0.0.1:0', async (request, response) => {
    const { id } = JSON.parse(await bodyOf(request));
    if (request.url !== '/blog') posted.add(id);
    response.writeHead(posted.has(id) ? 204 : 500).end();
  });
  /** A copy of the build in which families have another mode, as an app would set it. */
  const buildWith = (modes) => {
    const build = mkdtempSync(join(stack.home, 'build-'));
    cpSync(join(folder, 'build'), build, { recursive: true });
    const project = compileProject(folder);
    for (const family of project.families) Object.assign(family, { mode: modes[family.name] ?? family.mode, max_per_recipient: LIMITS[family.name] });
    for (const family of project.families) family.urgent ||= URGENT.includes(family.name);
    writeProject(project, build);
    return build;
  };
  try {
    await stack.stopWorker();
    const { mails, now, look, goOn } = await makeStages(stack, buildWith, until, app.url);
    const [accepted, frozen] = [await stack.accepted(), await frozenRequests(stack)];
    const recordedAt = new Date(now()).toISOString();
    for (const [stage, mail] of Object.entries(mails)) {
      mail.answer = await look(`/v1/intents/${mail.id}`);
      mail.explained = await look(`/v1/explain/${mail.id}`);
      // What the provider took of it, and what must go out byte for byte where it may not have taken it yet.
      mail.accepted = accepted
        .filter((one) => (one.headers['Message-ID'] ?? one.headers['X-Sealpost-Id'])?.includes(mail.id))
        .map(({ id, idempotencyKey, bodySha256, acceptedAt }) => ({ id, idempotencyKey, bodySha256, acceptedAt }));
      mail.frozen = frozen.find(({ id }) => id === mail.id)?.request;
      console.log(`${stage.padEnd(24)} ${mail.answer.status} (${mail.answer.cause})`);
    }
    const lists = {};
    // Asked in this way, a mail has the state of whatever was sent in its place.
    const replaced = Object.values(mails).flatMap(({ answer }) => answer.resendOf ?? []);
    for (const path of [...LISTS, `/v1/intents?ids=${[...new Set(replaced)]}`]) lists[path] = await look(path);
    const [views, feeds, files] = [{}, {}, {}];
    for (const token of APPS) {
      const list = await look('/emails?limit=100', token);
      views[token] = { '/emails?limit=100': list };
      for (const { id } of list.data) views[token][`/emails/${id}`] = await look(`/emails/${id}`, token);
    }
    for (const token of FEED_READERS) feeds[token] = await feedOf(token, look);
    const bucket = await stack.worker.bucket();
    for (const { key } of await stack.files()) files[key] = await (await bucket.get(key)).text();
    // Nothing may write while the tables are read.
    await stack.killWorker();
    const business = {};
    for (const table of ['leads', 'form_submissions', 'applications', 'invitations', 'pledges']) {
      business[table] = await stack.sql(`SELECT * FROM ${table}`);
    }
    const [{ version }] = await stack.sql('SELECT max(version) AS version FROM schema_migrations');
    // Two releases may have the same schema.
    const name = `${version}-${JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).version}`;
    writeFileSync(join(options.out, `schema-${name}.sql`), await dump(stack));
    writeFileSync(join(options.out, `schema-${name}.json`), inLines({ commit, recordedAt, settings: SETTINGS, limits: LIMITS, urgent: URGENT, mails, lists, business, views, feeds, posted: [...posted], files }));

    const backup = { commit, settings: { ...SETTINGS, ...BACKUP_SETTINGS }, frozen: await goOn() };
    backup.appOutbox = await recordAppOutbox(client, stack.settings.workerUrl, now);
    const words = ['backup', '--close', '--file', 'backup.db', '--url', stack.settings.workerUrl, '--token', stack.secrets.operatorToken];
    await mustRun('the backup', process.execPath, [join(folder, 'npm', 'sealpost.mjs'), ...words], { cwd: stack.home });
    writeFileSync(join(options.out, `backup-${name}.db.gz`), gzipSync(readFileSync(join(stack.home, 'backup.db'))));
    writeFileSync(join(options.out, `backup-${name}.json`), inLines(backup));
  } finally {
    await stack.stop();
    await app.close();
  }
}

/** An app's events by their ids. */
async function feedOf(token, look) {
  const events = {};
  for (let page = { hasMore: true }; page.hasMore; ) {
    page = await look(`/v1/events${page.next ? `?after=${page.next}` : ''}`, token);
    for (const event of page.items) events[event.id] = event;
  }
  return events;
}

/** The frozen request of each open mail that has one. */
async function frozenRequests(stack) {
  const rows = await stack.sql(
    `SELECT o.id, r.id AS key, r.mails > 1 AS batch, o.request_sha256 AS sha256, r.body
     FROM outbox o JOIN provider_requests r ON r.id = o.request_id WHERE o.relay_at IS NOT NULL`,
  );
  // In place of a file in R2 the stored body has a reference, so only the provider knows the hash of what goes out.
  const seen = new Map((await stack.requests()).map(({ idempotencyKey, bodySha256 }) => [idempotencyKey, bodySha256]));
  return rows.map(({ id, key, batch, sha256, body }) => ({ id, request: { idempotencyKey: key, bodySha256: seen.get(key) ?? sha256, batch: batch === 1, body } }));
}

/** The database as SQL text: tables, one INSERT a line, and then indexes and triggers, so that no trigger runs for them. */
async function dump(stack) {
  const schema = await stack.sql("SELECT type, name, sql FROM sqlite_schema WHERE sql IS NOT NULL AND name <> 'sqlite_sequence' ORDER BY rowid");
  const lines = [];
  const tables = schema.filter(({ type }) => type === 'table');
  for (const { sql } of tables) lines.push(`${sql};`);
  for (const { name } of [...tables, { name: 'sqlite_sequence' }]) {
    const columns = (await stack.sql('SELECT name FROM pragma_table_info(?)', [name])).map((column) => column.name);
    const values = columns.map((column) => `quote("${column}")`).join(` || ', ' || `);
    const rows = await stack.sql(`SELECT ${values} AS row FROM ${name}`);
    if (rows.length > 0) lines.push('', `-- ${name}: ${columns.join(', ')}`);
    for (const { row } of rows) lines.push(`INSERT INTO ${name} VALUES (${row});`);
  }
  lines.push('');
  for (const { type, sql } of schema) if (type !== 'table') lines.push(`${sql};`);
  return `${lines.join('\n')}\n`;
}

/** JSON with one line for each member down to the third level: a change of one answer is one line of a diff. */
function inLines(value, depth = 0) {
  if (depth === 3 || value === null || typeof value !== 'object' || Array.isArray(value)) return JSON.stringify(value);
  const space = '  '.repeat(depth);
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  const lines = members.map(([name, member]) => `${space}  ${JSON.stringify(name)}: ${inLines(member, depth + 1)}`);
  return `{\n${lines.join(',\n')}\n${space}}${depth === 0 ? '\n' : ''}`;
}
