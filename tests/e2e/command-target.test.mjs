// Which Sealpost a command uses, and what it says about that. The machine is imitated, so nothing is sent or written.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Machine, sealpost } from '../../npm/lib/machine.mjs';

const [LOCAL, PRODUCTION, STAGING] = ['http://127.0.0.1:8024', 'https://mail.example', 'https://staging.example'];
const saved = (workerUrl, operatorToken) => JSON.stringify({ workerUrl, operatorToken });

const NEW = {
  'wrangler.toml': '[vars]\nPUBLIC_URL = "https://change-me.invalid"',
  '.sealpost/dev.json': saved(LOCAL, 'of-local'),
};
const DEPLOYED = {
  ...NEW,
  'wrangler.toml': `[vars]\nPUBLIC_URL = "${PRODUCTION}"\n[env.staging.vars]\nPUBLIC_URL = "${STAGING}"`,
  '.sealpost/deployed.json': saved(PRODUCTION, 'of-production'),
  '.sealpost/deployed-staging.json': saved(STAGING, 'of-staging'),
};
const CHANGES = [
  'suppress --address ada@example.com --yes',
  'forget --address ada@example.com --yes',
  'pause --scope notice --until 2h --reason manual --yes',
  'suppress --file list.csv --yes',
  'lift-suppression --file list.csv --yes',
  'backup --file mail.db',
  'restore --reopen',
  'token add ada --role admin',
  'token remove ada',
];

/** Runs a command among these files. `reached` has each request's origin and token, or the options that Node.js got. */
async function run(files, line, variables = {}, response = {}) {
  const result = { out: '', err: '', reached: [] };
  const machine = new Machine(async (_, { url, token, env, environment }) => {
    result.reached.push({ url, token, env, environment });
    return 0;
  });
  Object.assign(machine, {
    variable: (name) => variables[name],
    read: (path) => files[path],
    columns: () => undefined,
    write(isError, text) {
      result[isError ? 'err' : 'out'] += text;
      return true;
    },
    async exchange(request) {
      const { url, token } = JSON.parse(request);
      result.reached.push({ url: new URL(url).origin, token });
      return [200, Buffer.from(JSON.stringify(response))];
    },
  });
  const code = await sealpost(machine, line.split(' '));
  return { ...result, code, first: result.err.split('\n')[0] };
}

test('once a project has a deployment, a change without a target is refused before it reaches anything', async () => {
  const projects = [
    DEPLOYED,
    // A fresh clone, the machine that has deployed but not saved the address in wrangler.toml, and a broken file.
    { ...NEW, 'wrangler.toml': DEPLOYED['wrangler.toml'] },
    { ...NEW, '.sealpost/deployed.json': saved(PRODUCTION, 'of-production') },
    { ...NEW, 'wrangler.toml': '[vars' },
  ];
  for (const files of projects)
    for (const line of CHANGES.flatMap((change) => [change, `${change} --env=`])) {
      const { code, err, reached } = await run(files, line, { SEALPOST_OPERATOR_TOKEN: 'of-production' });
      assert.deepEqual([code, reached], [2, []], line);
      assert.match(err, /nothing was changed.*--env production.*--env local/);
    }
});

test('a change goes to the local stack with --env local, and without it in a project that is not deployed', async () => {
  const leftOver = { SEALPOST_URL: PRODUCTION, SEALPOST_OPERATOR_TOKEN: 'of-production' };
  for (const change of CHANGES)
    for (const { code, first, reached } of [
      await run(NEW, change),
      await run(DEPLOYED, `${change} --env local`, leftOver),
    ]) {
      const isToken = change.startsWith('token');
      assert.deepEqual([code, first], [0, `sealpost: using the local stack${isToken ? '' : ` at ${LOCAL}`}`], change);
      const [{ url, token, env }] = reached;
      assert.deepEqual([url, token, env], isToken ? Array(3).fill(undefined) : [LOCAL, 'of-local', undefined], change);
    }
});

test('each command names its environment on standard error', async () => {
  const cases = [
    ['stats --json', `the local stack at ${LOCAL}`],
    ['stats --token of-viewer', `the local stack at ${LOCAL}`],
    ['tick --dry-run', `the local stack at ${LOCAL}`],
    ['suppressions --file users.csv --output out.csv', `the local stack at ${LOCAL}`],
    ['tick --yes --env staging', `staging at ${STAGING}`],
    [`tick --yes --url ${PRODUCTION}/ --token a`, `production at ${PRODUCTION}`],
    ['tick --yes --url https://other.example --token a', 'the Sealpost at https://other.example'],
    ['backup --file mail.db --env production', `production at ${PRODUCTION}`],
    ['token list', 'the local stack'],
    ['token remove ada --env staging', 'staging'],
    ['deploy', 'production'],
    ['check staging', 'staging'],
    ['check --env staging', 'staging'],
  ];
  for (const [line, name] of cases) {
    const { code, first, out } = await run(DEPLOYED, line);
    assert.deepEqual([code, first, out.includes('using')], [0, `sealpost: using ${name}`, false], line);
  }
  assert.equal((await run({ 'wrangler.toml': '[env.production]' }, 'deploy')).first, 'sealpost: using top-level');
  const besideProd = { 'wrangler.toml': `[vars]\nENVIRONMENT = "development"\nPUBLIC_URL = "${STAGING}"\n[env.prod]` };
  assert.equal((await run(besideProd, 'tick --yes --env top-level --token a')).code, 0);
  assert.match((await run(besideProd, 'tick --yes --env production --token a')).first, /no address of production/);
  const { first } = await run({}, 'migrate status --url libsql://db.example?authToken=secret');
  assert.equal(first, 'sealpost: using the database at https://db.example');
});

test('deploy and check take their environment in either form, but not in both', async () => {
  for (const verb of ['deploy', 'check']) {
    for (const name of ['staging', '--env staging'])
      assert.equal((await run(DEPLOYED, `${verb} ${name}`)).reached[0].environment, 'staging');
    const both = await run(DEPLOYED, `${verb} production --env staging`);
    assert.deepEqual([both.code, both.reached], [2, []]);
  }
});

const record = (worker, workerUrl, operatorToken) => JSON.stringify({ worker, workerUrl, operatorToken });
const OF_PRODUCTION = record('mail', PRODUCTION, 'of-production');
const NAMED = {
  'wrangler.toml': `name = "mail"\n${DEPLOYED['wrangler.toml']}`,
  '.sealpost/deployed.json': OF_PRODUCTION,
};

test("no command uses a saved file that is another environment's", async () => {
  const renamed = record('former', 'https://former.example', 'of-production');
  for (const copy of [OF_PRODUCTION, saved(PRODUCTION, 'of-production'), renamed]) {
    const files = { ...NAMED, '.sealpost/deployed-staging.json': copy };
    for (const line of [...CHANGES, 'stats', 'token list', 'deploy', 'check']) {
      const { code, err, reached } = await run(files, `${line} --env staging`);
      assert.deepEqual([code, reached], [1, []], line);
      assert.match(err, /deployed-staging\.json has the secrets of production.*keep \.sealpost\/deployed\.json/);
    }
    assert.equal((await run(files, 'tick --yes --env production')).code, 0);
  }
  const misplaced = { ...NAMED, '.sealpost/deployed.json': record('mail-staging', STAGING, 'of-staging') };
  assert.match((await run(misplaced, 'deploy')).err, /secrets of staging.*right name is \S+deployed-staging\.json/);
  const { first } = await run(misplaced, `tick --yes --url ${STAGING} --token a`);
  assert.equal(first, `sealpost: using staging at ${STAGING}`);
});

test('a saved file still serves after a renaming, and after a change of address', async () => {
  for (const own of [
    record('mail-qa', STAGING, 'of-staging'),
    record('mail-qa', 'https://mail-qa.example', 'of-staging'),
    record('mail-staging', 'https://former.example', 'of-staging'),
    // Production has staging's former address now.
    record('mail-staging', PRODUCTION, 'of-staging'),
  ]) {
    const { code, first, reached } = await run(
      { ...NAMED, '.sealpost/deployed-staging.json': own },
      'tick --yes --env staging',
    );
    assert.deepEqual([code, first], [0, `sealpost: using staging at ${STAGING}`], own);
    assert.ok(
      reached.every(({ url, token }) => url !== PRODUCTION && token === 'of-staging'),
      own,
    );
  }
});

test('two targets, or a local stack that does not run, reach nothing', async () => {
  const both = await run(DEPLOYED, `tick --yes --env production --url ${STAGING}`);
  assert.deepEqual([both.code, both.reached], [2, []]);
  const stopped = await run({ ...DEPLOYED, '.sealpost/dev.json': undefined }, 'tick --yes --env local --token a');
  assert.deepEqual([stopped.code, stopped.reached], [1, []]);
  assert.match(stopped.err, /the local stack does not run/);
});

test('an advised command reaches the same Sealpost', async () => {
  const pause = 'pause --scope notice --until 2h --reason manual';
  const paused = { scope: 'notice', until: '2030-01-01T00:00:00.000Z', reason: 'manual' };
  const listed = await run(DEPLOYED, 'status --pauses', {}, { items: [{ ...paused, state: 'in_force' }] });
  assert.match(listed.out, /npx sealpost lift-pause notice --env local$/m);
  const set = await run(DEPLOYED, `${pause} --yes --env staging`, {}, paused);
  assert.match(set.out, /npx sealpost lift-pause notice --env staging$/m);

  const undo = 'npx sealpost retry-dead --scope purged';
  const purge = `purge --note wrong --yes --json --url ${STAGING} --token a`;
  const purged = await run({}, purge, {}, { undo: `${undo} --env staging` });
  assert.equal(JSON.parse(purged.out).undo, `${undo} --url ${STAGING}`);
});
