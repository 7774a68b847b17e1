// Tests deployments from CI and from a colleague's machine, and after a deletion or rollback. Mails go through SES,
// which has no idempotency keys, so that a duplicate would show in `sentTo`. The real wrangler uploads to a mock of
// Cloudflare (`account`), and `edge` runs the uploaded Worker.
//
// `assertCommand(line, code, ...patterns)` runs a shell line and asserts its exit code and output.
// `suggestedCommand(output, text)` finds the suggested command that contains `text`. `project.readSaved()` reads the
// tokens and secrets that `deploy` has saved in .sealpost/deployed.json.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { MAIL_FROM, STAGING_VARS } from './deployed.mjs';
import { newProject, suggestedCommand } from './project.mjs';

const AWS = 'SEALPOST_AWS_ACCESS_KEY_ID=AKIAEXAMPLE SEALPOST_AWS_SECRET_ACCESS_KEY=secret';
const randomSecret = () => randomBytes(32).toString('base64');

/** Wraps a shell line so that it runs as in a fresh clone, without the files that earlier commands have saved. */
const inClone = (line) => `export SEALPOST_HOME="$PWD/clone"; ${line}; ended=$?; rm -rf clone; exit $ended`;

/** Runs a line as in Workers Builds, Cloudflare's CI, in a build that belongs to `worker`. */
const inWorkersBuild = (worker, line) => inClone(`CI=true WORKERS_CI=1 WRANGLER_CI_OVERRIDE_NAME=${worker} ${line}`);

async function teamProject(context) {
  const project = await newProject(context, {
    init: `--env staging --database cloudflare --provider ses --from '${MAIL_FROM}'`,
  });
  const sentTo = [];
  const ses = await serve('127.0.0.1:0', async (call, response) => {
    const [, name] = /(\w+)@example\.org/.exec(await bodyOf(call));
    response.end(JSON.stringify({ MessageId: `ses-${sentTo.push(name)}` }));
  });
  context.after(ses.close);
  const edge = await project.startEdge('sealpost');
  project.setVars({ SES_REGION: 'eu-west-1', PUBLIC_URL: 'https://sealpost.acme.workers.dev' });
  project.setVars({ SES_REGION: 'eu-west-1' }, STAGING_VARS);
  /** Adds a variable to wrangler.toml. */
  const addVariable = (line) => project.editConfig('\n[vars]', `\n[vars]\n${line}`);
  addVariable(`SES_URL = "${ses.url}"`);
  /** Submits the mail to `name`; a repetition is a duplicate. */
  async function submit(name, token = project.readSaved().producerToken) {
    const intents = [
      {
        family: 'notice',
        idempotencyKey: name,
        to: `${name}@example.org`,
        content: { subject: 'Hello', text: 'Hello' },
      },
    ];
    const { status, body } = await request(`${edge.url}/v1/intents`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}` },
      body: { intents },
    });
    return { httpStatus: status, mail: body.intents?.[0] };
  }
  const sendAndWait = (name, token) =>
    until(async () => (await submit(name, token)).mail?.status === 'sent', { what: `the email to ${name} is sent` });
  return { project, ...project, edge, sentTo, addVariable, submit, sendAndWait };
}

suite('a team', { concurrency: 2 }, () => {
  test('deploys from CI alone, and gets its mails back after the Worker was deleted', async (context) => {
    const { project, account, assertCommand, edge, sentTo, addVariable, submit, sendAndWait } =
      await teamProject(context);
    const appToken = randomSecret();
    const adminToken = randomSecret();
    const key = `k1:${randomSecret()}`;
    // The environment variables in which CI supplies all secrets and tokens.
    const secretVariables = `${AWS} KEY_SECRETS=${key} RECIPIENT_SECRET=${randomSecret()} SEALPOST_PRODUCER_TOKEN=${appToken} SEALPOST_OPERATOR_TOKEN=${adminToken}`;
    const asAdmin = (args) => inClone(`SEALPOST_OPERATOR_TOKEN=${adminToken} npx sealpost ${args} --env production`);
    await assertMistakesInCiChangeNothing(project, secretVariables);

    // The first deployment fails after it has created the queues. Running it again must finish the job.
    account.failsUploads = true;
    await assertCommand(inWorkersBuild('sealpost', `${secretVariables} npx sealpost deploy`), 1, /The upload failed/);
    assert.ok('sealpost-outbox' in account.queues);
    account.failsUploads = false;
    // The typo causes a warning from wrangler, which `deploy` must show.
    project.editConfig(/^/, 'workers_dve = true\n');
    await assertCommand(
      inWorkersBuild('sealpost', `${secretVariables} npx sealpost deploy`),
      0,
      /^wrangler +warns: .*workers_dve/ms,
    );
    assert.equal(account.workers.sealpost.secrets.KEY_SECRETS, key);
    // `blog` has no token. Without an admin's token, `deploy` cannot be sure of that, so it only warns.
    addVariable('PRODUCER_RULES = "blog: mails=own"');
    await assertCommand(inClone('CI=true npx sealpost deploy'), 0, /^warning .*blog/m);
    // A later deployment uploads no secrets.
    assert.deepEqual(account.workers.sealpost.uploaded, {});
    await sendAndWait('ada', appToken);
    project.editConfig(/^PRODUCER_RULES.*\n/m, '');
    await assertCommand(asAdmin('backup --file mail.db'), 0);

    // The database is a Durable Object, and is deleted with the Worker. The new Worker needs the old secrets and the
    // backup to recognise Ada's mail as a duplicate, so it must accept no mail without them.
    await edge.delete();
    await assertCommand(
      inClone(`CI=true ${AWS} npx sealpost deploy`),
      1,
      /no Worker sealpost, although its queues are there.*KEY_SECRETS=…/s,
    );
    await assertCommand(
      inClone(`CI=true ${secretVariables} npx sealpost deploy`),
      1,
      /lacks its earlier emails.*restore --file mail\.db --env production/s,
    );
    assert.equal((await submit('ada', appToken)).httpStatus, 503);
    await assertCommand(asAdmin('restore --file mail.db'), 0);
    assert.deepEqual([(await submit('ada', appToken)).mail.duplicate, sentTo], [true, ['ada']]);
    assert.doesNotMatch(await assertCommand(inClone('CI=true npx sealpost deploy'), 0), /restore|closed/);
  });

  test("compares CI's secrets with the mails at Turso after the Worker was deleted", async (context) => {
    const { project, assertCommand, edge, sentTo, addVariable, submit, sendAndWait } = await teamProject(context);
    addVariable(`DATABASE_URL = "${(await project.startDatabase()).url}"`);
    const key = `k2:${randomSecret()}`;
    const secret = randomSecret();
    const deploy = (keys, recipient) =>
      `CI=true ${AWS} DATABASE_TOKEN=token SEALPOST_PRODUCER_TOKEN=${'a'.repeat(32)} KEY_SECRETS=${keys} RECIPIENT_SECRET=${recipient} npx sealpost deploy`;
    await assertCommand(deploy(key, secret), 0);
    await sendAndWait('Ada');
    // A database at Turso outlives the Worker. Its hashes are useful only with the secrets that made them.
    await edge.delete();
    await assertCommand(
      inClone(deploy(`k1:${randomSecret()}`, secret)),
      1,
      /recorded with k2, which this KEY_SECRETS lacks\./,
    );
    await assertCommand(inClone(deploy(key, randomSecret())), 1, /recorded with another RECIPIENT_SECRET/);
    await assertCommand(
      inClone(`${deploy(key, secret)} --dry-run`),
      0,
      /^warning .*cannot confirm the value of KEY_SECRETS\./m,
    );
    // `--leave-mails` deletes no mail at Turso, so Ada's is still recognised.
    await assertCommand(inClone(`${deploy(key, secret)} --leave-mails`), 0);
    assert.deepEqual([(await submit('Ada')).mail.duplicate, sentTo], [true, ['Ada']]);
  });

  test('can change the URL of its database, but is refused if the new URL leads to a copy', async (context) => {
    const { project, account, assertCommand, sentTo, addVariable, submit, sendAndWait } = await teamProject(context);
    const { url } = await project.startDatabase();
    addVariable(`DATABASE_URL = "${url}"`);
    await assertCommand(`${AWS} DATABASE_TOKEN=token npx sealpost deploy`, 0);
    await sendAndWait('ada');
    const deployed = account.workers.sealpost;

    // Fake a copy by giving a new database the same time of its first migration, by which `deploy` recognises copies.
    const copy = await project.startDatabase();
    await assertCommand(`npx sealpost migrate --url ${copy.url}`, 0);
    const sql = `UPDATE schema_migrations SET applied_at = ${project.readSaved().databaseCreatedAt}`;
    await request(`${copy.url}/v2/pipeline`, {
      method: 'POST',
      body: { requests: [{ type: 'execute', stmt: { sql } }] },
    });
    project.setVars({ DATABASE_URL: copy.url });
    await assertCommand('npx sealpost deploy', 1, /may be a copy.*backup_replaced/);
    assert.equal(account.workers.sealpost, deployed);

    // The proxy is a second address for the original database.
    const proxy = await serve('127.0.0.1:0', async (call, response) => {
      const forwarded = await fetch(url + call.url, { method: call.method, body: await bodyOf(call) });
      response.writeHead(forwarded.status).end(await forwarded.text());
    });
    context.after(proxy.close);
    project.setVars({ DATABASE_URL: proxy.url });
    await assertCommand('npx sealpost deploy', 0, /^1\. verify that/m);
    assert.deepEqual([(await submit('ada')).mail.duplicate, sentTo], [true, ['ada']]);
  });

  test('loses no secret to an outdated deployed.json, and sends no mail twice after a move and a rollback', async (context) => {
    const team = await teamProject(context);
    await deployWithOutdatedSecrets(team);
    const move = await moveWithWaitingMail(team);
    await rollBackAndDeployAgain(team, move);
  });

  test('gives production the events of its domain, although staging came first', async (context) => {
    const project = await newProject(context, {
      init: '--env staging --database cloudflare --provider cloudflare --jurisdiction eu',
      zones: ['acme.example'],
    });
    const { account, assertCommand } = project;
    // Cloudflare allows one event subscription for a domain, so only one environment's queue can get its events.
    const subscribedQueues = () => account.subscriptions.map(({ destination }) => destination.queue_id);
    for (const name of ['sealpost', 'sealpost-staging']) await project.startEdge(name);
    project.setVars({ MAIL_FROM }, STAGING_VARS);
    await assertCommand('npx sealpost deploy staging', 0);
    const [stagingQueue] = subscribedQueues();
    const queuesInEu = Object.values(account.queues).filter(({ jurisdiction }) => jurisdiction === 'eu');
    assert.equal(queuesInEu.map(({ queue_id: id }) => id).join(), stagingQueue);
    project.setVars({ MAIL_FROM });
    project.editConfig('preview_urls = false', 'preview_urls = true');
    await assertCommand('npx sealpost deploy', 0, /Durable Object of sealpost in eu/, /no longer go to staging/);
    await assertCommand('npx sealpost deploy staging', 0, /are production's, so staging gets none/);
    assert.deepEqual(subscribedQueues(), [stagingQueue.replace('-staging', '')]);
    const { hasPreviews, metadata } = account.workers.sealpost;
    assert.deepEqual([hasPreviews, metadata.bindings.find(({ name }) => name === 'FILES').jurisdiction], [true, 'eu']);

    // So far, production was the top level of wrangler.toml. An `env.production` takes that role from it, so renaming
    // the staging section must move the subscription back to staging's queue.
    project.editConfig(/env\.staging/g, 'env.production');
    project.editConfig(/^\[+env\.production/m, '[env.production]\nname = "sealpost-staging"\n$&');
    // A queue that is outside the configured jurisdiction must cause a warning.
    delete queuesInEu[0].jurisdiction;
    await assertCommand('npx sealpost deploy production', 0, /^warning +the queue .* is not in the jurisdiction eu/m);
    project.editConfig('\n[vars]', '\n[vars]\nALLOWED_RECIPIENTS = "*"');
    await assertCommand(
      'npx sealpost deploy',
      0,
      /sealpost is not production/,
      /The plan for top-level/,
      /so the top level gets none/,
    );
    assert.deepEqual(subscribedQueues(), [stagingQueue]);
  });
});

async function assertMistakesInCiChangeNothing(project, secretVariables) {
  const { account, assertCommand } = project;
  await assertCommand('CLOUDFLARE_ENV=staging npx sealpost deploy', 1, /this would deploy production/);
  await assertCommand(
    inWorkersBuild('shop', `${secretVariables} npx sealpost deploy`),
    1,
    /belongs to the Worker shop/,
  );
  await assertCommand(
    inWorkersBuild('sealpost', `${secretVariables} npx sealpost deploy staging`),
    1,
    /replace that with sealpost-staging/,
  );
  await assertCommand(
    inWorkersBuild('sealpost', `${AWS} npx sealpost deploy`),
    1,
    /nobody would have .*KEY_SECRETS, RECIPIENT_SECRET/,
  );
  await assertCommand(
    `${AWS} npx sealpost deploy --await-backup`,
    1,
    /RECIPIENT_SECRET=… npx sealpost deploy --await-backup$/m,
  );
  await assertCommand(
    `CI=true ${AWS} npx sealpost deploy --dry-run`,
    0,
    /^warning +this looks like CI/m,
    /^2\. reserve the name.*\n3\. create the queues/m,
    /Nothing was changed/,
  );
  assert.deepEqual([account.writes, existsSync(join(project.home, '.sealpost', 'deployed.json'))], [[], false]);
}

async function deployWithOutdatedSecrets(team) {
  const { project, account, assertCommand, addVariable } = team;
  addVariable('APP_WEBHOOK_URL = "https://app.example/hook"');
  await assertCommand(`${AWS} npx sealpost deploy`, 0);
  // The colleague's copy of the secrets lacks that of the webhook added next.
  cpSync(join(project.home, '.sealpost'), join(project.home, 'colleague'), { recursive: true });
  project.setVars({ APP_WEBHOOK_URL: 'https://app.example/hook, app:https://app.example/own' });
  await assertCommand('npx sealpost deploy', 0);
  await assertCommand('SEALPOST_HOME="$PWD/colleague" npx sealpost deploy', 0, /keeps its APP_WEBHOOK_SECRETS/);
  const { uploaded, secrets } = account.workers.sealpost;
  assert.deepEqual(uploaded, {});
  assert.equal(secrets.APP_WEBHOOK_SECRETS, project.readSaved().APP_WEBHOOK_SECRETS);
}

/** Keeps a mail to Ada waiting, moves to another Durable Object by changing the jurisdiction, and sends it there. */
async function moveWithWaitingMail({ project, account, assertCommand, edge, addVariable, submit, sendAndWait }) {
  const oldVersion = account.workers.sealpost;
  await assertCommand("npx sealpost pause --scope '*' --until 2h --reason wrong_content --env production --yes", 0);
  // The edge's queue does not survive a deployment, so its message must be consumed before the move.
  await until(async () => (await submit('ada')).mail?.status === 'retry', { what: 'the pause holds the email' });
  const configBeforeMove = project.config();
  addVariable('DATABASE_JURISDICTION = "eu"');
  const steps = await assertCommand(
    'npx sealpost deploy',
    1,
    /to the Durable Object of sealpost in eu, and the first has emails/,
  );
  const restore = suggestedCommand(steps, 'restore');
  const configAfterMove = project.config();
  await assertCommand(suggestedCommand(steps, 'backup'), 0);
  // The old version still responds after the deployment. It must refuse the restore (exit code 3).
  edge.lateVersion = oldVersion;
  await assertCommand('npx sealpost deploy --wait 0', 1, /another Sealpost responds .*the version before/);
  await assertCommand(restore, 3, /moved/);
  edge.lateVersion = undefined;
  await assertCommand(restore, 0, /waiting emails go on/);
  await assertCommand("npx sealpost lift-pause '*' --env production --yes", 0);
  await sendAndWait('ada');
  return { oldVersion, restore, configBeforeMove, configAfterMove };
}

/** After a rollback, the old database must stay closed, or it would send Ada's mail again. */
async function rollBackAndDeployAgain(team, { oldVersion, restore, configBeforeMove, configAfterMove }) {
  const { project, account, assertCommand, sentTo, submit, sendAndWait } = team;
  const reopen = 'npx sealpost restore --reopen --env production';
  account.workers.sealpost.rolledBackTo = oldVersion;
  assert.doesNotMatch(await assertCommand('npx sealpost check', 1, /sealpost deploy/), /sealpost restore/);
  for (const line of [restore, reopen]) await assertCommand(line, 3, /moved/);
  writeFileSync(join(project.home, 'wrangler.toml'), configBeforeMove);
  await assertCommand('npx sealpost deploy', 1, /it was rolled back/);
  writeFileSync(join(project.home, 'wrangler.toml'), configAfterMove);
  assert.doesNotMatch(await assertCommand(inClone('npx sealpost deploy'), 0), /sealpost restore/);
  await sendAndWait('bob');
  assert.deepEqual([(await submit('ada')).mail.duplicate, sentTo], [true, ['ada', 'bob']]);
}
