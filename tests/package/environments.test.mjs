// Tests which of an app's environments `init`, `deploy` and `check` take for production, and that no other gets
// production's outbox.
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { MAIL_FROM } from './deployed.mjs';
import { newProject } from './project.mjs';

const OUTBOX = "import { createOutbox } from 'sealpost';\nexport const open = (env) => createOutbox({ db: env.DB });";
const SQL_OUTBOX =
  "import { createSqlOutbox } from 'sealpost';\nexport const open = (sql) => createSqlOutbox({ sql });";

const d1 = (ids) => ({ d1_databases: Object.entries(ids).map(([binding, database_id]) => ({ binding, database_id })) });
const LIVE = d1({ DB: 'live' });
const HYPERDRIVE = { hyperdrive: [{ binding: 'PG', id: 'live' }] };
const wrangler = (config) => ({ 'wrangler.json': JSON.stringify({ name: 'shop', main: 'index.js', ...config }) });

/** An app with these files, whose Sealpost has these further environments. */
async function newApp(context, files, ...environments) {
  const project = await newProject(context, { init: false });
  const write = (name, text) => {
    mkdirSync(dirname(join(project.home, name)), { recursive: true });
    writeFileSync(join(project.home, name), text);
  };
  for (const each of Object.entries({ 'index.js': 'export default {};\n', ...files })) write(...each);
  const run = (words, ...expected) =>
    project.assertCommand(`XDG_STATE_HOME="$PWD/.state" RESEND_API_KEY=re_key npx sealpost ${words}`, ...expected);
  await run(`init --in-app --from '${MAIL_FROM}'`, 0);
  for (const env of environments) await run(`init --env ${env}`, 0);
  const edit = (name, text, replacement) =>
    write(name, readFileSync(join(project.home, name), 'utf8').replace(text, replacement));
  return { run, edit, account: project.account };
}

test("a staging with production's outbox is refused until it has a database of its own", async (context) => {
  const files = { ...wrangler({ ...LIVE, env: { staging: LIVE } }), 'app/outbox.ts': OUTBOX };
  const { run, edit, account } = await newApp(context, files, 'staging');
  const refusal = /env\.staging of wrangler\.json has production's database as DB.*app\/outbox\.ts.*d1 create/s;
  await run('deploy staging --wait 0', 1, refusal, /Nothing was uploaded/);
  assert.deepEqual([account.workers, account.queues], [{}, {}]);
  await run('check staging', 1, refusal);
  await run('deploy --dry-run', 0);

  edit('wrangler.json', /(staging.*?)"live"/s, '$1"own"');
  assert.doesNotMatch(await run('deploy staging --dry-run', 0), /production's database/);
});

test("production's outbox is found in each kind of configuration", async (context) => {
  const cf = `export default ({ isPreview, mode }) => ({ worker: { name: mode === 'staging' ? 'trial' : 'shop', entrypoint: './index.js', env: { DB: { type: 'd1', name: isPreview ? 'preview' : 'shop' } } } });`;
  const twoDatabases = wrangler({ ...d1({ DB: 'live', GEO: 'a' }), env: { staging: d1({ DB: 'live', GEO: 'b' }) } });
  for (const [files, expected] of [
    [{ 'cloudflare.config.ts': cf }, /mode staging of cloudflare\.config\.ts has production's database as DB/],
    [wrangler({ env: { prod: LIVE, staging: LIVE } }), /production's database as DB/],
    [twoDatabases, /production's database as DB/],
    [{ ...wrangler({ ...HYPERDRIVE, env: { staging: HYPERDRIVE } }), 'a.ts': SQL_OUTBOX }, /as PG.*hyperdrive create/s],
  ]) {
    const { run } = await newApp(context, { 'a.ts': OUTBOX, ...files }, 'staging');
    await run('check staging', 1, expected);
  }
  const { run, edit } = await newApp(
    context,
    { ...wrangler({ ...LIVE, previews: d1({ DB: 'own' }) }), 'a.ts': OUTBOX },
    'staging',
  );
  edit('wrangler.json', '"own"', '"live"');
  await run('check staging', 1, /Previews of wrangler\.json have production's database as DB/);
});

test("a staging that would replace production's app is refused until it has a name of its own", async (context) => {
  const { run, edit } = await newApp(context, wrangler({ env: { staging: { name: 'shop' } } }), 'staging');
  await run('deploy staging --dry-run', 1, /shop .* has the name of production's app.*such as shop-staging/);
  edit('wrangler.json', /(staging.*?)"shop"/s, '$1"trial"');
  edit('mail/wrangler.toml', /(env\.staging\.services.*?)"shop"/s, '$1"trial"');
  await run('deploy staging --dry-run', 0);
});

test('an environment that emails everybody is a production, and the plan says so', async (context) => {
  const files = { ...wrangler({ env: { main: LIVE, staging: LIVE } }), 'a.ts': OUTBOX };
  const { run, edit } = await newApp(context, files, 'main', 'staging');
  edit('mail/wrangler.toml', '@nobody.invalid', '*');
  await run('check staging', 1, /production's database as DB/);
  edit('mail/wrangler.toml', '@nobody.invalid', '*');
  await run('deploy staging --dry-run', 0, /^\d\. upload .*as a production, which emails everybody/m);
});

test("a staging that cannot reach production's outbox is not refused", async (context) => {
  const inAccount = (account_id) => ({ account_id, d1_databases: [{ binding: 'DB', database_name: 'shop' }] });
  const shared = wrangler({ ...LIVE, env: { staging: LIVE } });
  for (const files of [
    { ...shared, 'a.ts': '', 'node_modules/x/a.js': OUTBOX, 'dist/a.js': OUTBOX, 'notes.md': OUTBOX },
    // This outbox is behind a connection string.
    { ...shared, 'a.ts': SQL_OUTBOX },
    // This one is in a Durable Object.
    {
      ...wrangler({ ...HYPERDRIVE, env: { staging: HYPERDRIVE } }),
      'a.ts': SQL_OUTBOX.replace('{ sql }', '{ sqlite: sql }'),
    },
    wrangler({ ...d1({ DB: 'live', GEO: 'a' }), env: { staging: d1({ DB: 'own', GEO: 'a' }) } }),
    wrangler({ ...inAccount('a'), env: { staging: inAccount('b') } }),
    // The top level only runs on developers' machines.
    wrangler({ ...d1({ DB: 'dev' }), env: { prod: LIVE, staging: d1({ DB: 'dev' }) } }),
  ]) {
    const { run } = await newApp(context, { 'a.ts': OUTBOX, ...files }, 'staging');
    await run('check staging', 1, /lacks a token/);
  }
});

test('beside env.prod, no command takes the top level for production', async (context) => {
  const { run } = await newApp(context, wrangler({ env: { prod: {} } }));
  await run('deploy --dry-run', 1, /Production is \[env\.prod\].*\n +npx sealpost deploy prod$/m);
  await run('check', 1, /^ +npx sealpost check prod$/m);
  await run('deploy production --dry-run', 1, /Name prod in place of production/);
  await run('deploy top-level --dry-run', 1, /top-level would email everybody/);
  await run('deploy prod --dry-run', 0, /plan for prod:/);
});
