// Tests a project that stores its mails in the Durable Object and so needs only a Cloudflare account, from `init` to
// production, and its move to Turso and back. The real wrangler uploads to a mock of Cloudflare (`account`), and `edge`
// runs the uploaded Worker.
//
// - `assertCommand(line, code, ...patterns)` runs a shell line, and asserts its exit code and output.
// - `suggestedCommand(output, text)` extracts the suggested command that contains `text`.
// - `setVars` and `editConfig` change wrangler.toml, and `readSaved` reads the secrets that `deploy` saved.
// - `project.usesPool = false` gives each command its own process, which it needs to read typed answers.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import { root } from '../../npm/lib/paths.mjs';
import { connectWebhook, startProvider } from '../../npm/lib/stack.mjs';
import { wranglerEnv } from '../../npm/lib/wrangler.mjs';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { freePort } from '../e2e/ports.mjs';
import { API_TOKEN } from './cloudflare-api.mjs';
import { addReportFamily, CHECK_PASSED, MAIL_FROM, sendFile, stepsLeft, variableOf } from './deployed.mjs';
import { env } from './installed.mjs';
import { newProject, suggestedCommand } from './project.mjs';

/** Returns a shell line that runs `line` as if a person typed these answers on a terminal. */
function withTypedInput(project, answers, line) {
  writeFileSync(join(project.home, 'terminal.cjs'), 'process.stdin.isTTY = process.stdout.isTTY = true;');
  return `printf '${answers.join('\\n')}\\n' | NODE_OPTIONS="$NODE_OPTIONS --require ./terminal.cjs" ${line}`;
}

/** Writes the file of `wrangler login`. Returns a shell prefix that makes it the only credential. */
function loggedIn({ home }) {
  const folder = join(home, '.wrangler', 'config');
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, 'default.toml'),
    `oauth_token = "${API_TOKEN}"\nexpiration_time = "2999-01-01T00:00:00.000Z"\nscopes = ["account:read"]\n`,
  );
  return `unset CLOUDFLARE_API_TOKEN; export HOME="${home}" WRANGLER_AUTH_DOMAIN=127.0.0.1:1;`;
}

const writeConfig = ({ home }, text) => writeFileSync(join(home, 'wrangler.toml'), text);

/** Runs a line as on another machine, which lacks the saved secrets. */
const onOtherMachine = (line) =>
  `mv .sealpost away; ${line}; ended=$?; rm -rf .sealpost; mv away .sealpost; exit $ended`;

async function startJsonServer(context, respond) {
  const { url, close } = await serve('127.0.0.1:0', async (call, response) => {
    const [status, body] = respond(call, String(await bodyOf(call)));
    response.writeHead(status).end(JSON.stringify(body));
  });
  context.after(close);
  return url;
}

const NOTICE = {
  intents: [
    { family: 'notice', idempotencyKey: 'one', to: 'ada@example.org', content: { subject: 'Hello', text: 'Hello' } },
  ],
};
const postNotice = (url, { producerToken }) =>
  request(`${url}/v1/intents`, { method: 'POST', headers: { authorization: `Bearer ${producerToken}` }, body: NOTICE });

suite('a project with the Durable Object', { concurrency: 2 }, () => {
  test('fails `check` without an event, says why, and reports a bot challenge', async (context) => {
    const init = '--database cloudflare --provider cloudflare --from noreply@acme.example';
    const project = await newProject(context, { init });
    const { account, assertCommand } = project;
    // `check` sends a test mail and expects the provider's delivery event. This fake Worker reports the mail as sent,
    // and that it cannot receive events (`receipt_door_closed`), so that the check does not wait.
    const health = { status: 'troubled', troubles: ['receipt_door_closed'], schemaVersion: 1 };
    const mail = { status: 'sent', claimCount: 1, intents: [{ id: 'a' }] };
    const url = await startJsonServer(context, (call) => [
      call.method === 'POST' ? 202 : 200,
      call.url === '/health' ? health : mail,
    ]);
    project.setVars({ PUBLIC_URL: url });
    const check = 'SEALPOST_PRODUCER_TOKEN=a SEALPOST_OPERATOR_TOKEN=b npx sealpost check';
    await assertCommand(`${check} --to ada@example.org`, 1, /no event came.*subscription create/s);

    account.queues.events = { queue_id: 'id', queue_name: /^EVENTS_QUEUE_NAME = "(.*?)"/m.exec(project.config())[1] };
    account.subscriptions.push({ id: '0', source: { type: 'email.sending' }, destination: { queue_id: 'id' } });
    const expired = 'CLOUDFLARE_ACCOUNT_ID=id CLOUDFLARE_API_TOKEN=expired';
    await assertCommand(`${expired} ${check} --to ada@example.org`, 1, /connects them.*status 403, code 9109/s);
    project.usesPool = false;
    await assertCommand(
      withTypedInput(project, ['Ada <ada@Example.org>'], check),
      1,
      /recorded .*to Ada <ada@Example\.org>/,
      /no event came\. The events of acme\.example are subscribed/,
    );

    await assertBotChallengeIsReported(context, project, check);
  });

  test('delivers a test mail after only init, a login, deploy and check', async (context) => {
    const project = await newProject(context, {
      init: false,
      zones: ['acme.example'],
      // Before the first upload, the mock answers this path with "has no versions" instead of "does not exist".
      withoutVersion: 'sealpost/settings',
    });
    const { account, assertCommand } = project;
    project.usesPool = false;
    const edge = await project.startEdge('sealpost');
    // Accept the default database, then give an invalid and a valid answer for both the provider and the sender.
    await assertCommand(
      withTypedInput(project, ['', 'post', 'cloud', 'Acme Ltd', 'Acme <mail@news.acme.example>'], 'npx sealpost init'),
      0,
      /its own database\?.*send the emails\?.*The sender must be/s,
    );
    // `deploy` must preserve a quoted key and a comment when it fills in the address.
    project.editConfig(/^PUBLIC_URL( = .*)$/m, '"PUBLIC_URL"$1 # ours');
    const initialConfig = project.config();
    const output = await assertCommand(
      loggedIn(project) + withTypedInput(project, ['y'], 'npx sealpost deploy'),
      0,
      /^1\. write https:\/\/sealpost\.acme\.workers\.dev into/m,
      /DMARC policy p=reject.*\[y\/N\]/,
      /^Sealpost is deployed .*\nDashboard: https:\/\/sealpost\.acme\.workers\.dev\/dashboard .*\n\nLeft to do:$/m,
    );
    // The account is paid, and `deploy` has connected the events.
    assert.doesNotMatch(output, /free plan|Workers Paid|Turso|subscription create|DATABASE_TOKEN|warn/);
    for (const name of ['operatorToken', 'producerToken']) assert.ok(!output.includes(project.readSaved()[name]));
    assert.match(project.config(), /^"PUBLIC_URL" = "https:\/\/sealpost\.acme\.workers\.dev" # ours$/m);
    assert.deepEqual(account.workers.sealpost.metadata.migrations.steps, [
      { new_sqlite_classes: ['SealpostDatabase'] },
    ]);
    assert.deepEqual(
      [account.sendingDomains, account.subscriptions.map(({ source }) => source.domain)],
      [['news.acme.example'], ['news.acme.example']],
    );
    // `check` waits for a delivery event. Send one as soon as it prints the provider's message id.
    let eventSent;
    const checked = await project.sh('npx sealpost check', (outputSoFar) => {
      const [, messageId] = /took it as (.*)\n/.exec(outputSoFar) ?? [];
      if (messageId) eventSent ??= edge.tellDelivered(messageId, 'mail@news.acme.example');
    });
    await eventSent;
    assert.match(checked.output, CHECK_PASSED);
    assert.match(checked.output, /^domain +waiting up to 300 s.*\ndomain +not yet, after 15 s of 300 s/m);
    assert.deepEqual(account.notReady, { 'news.acme.example': 0 });
    assert.equal(checked.code, 0);
    assertManualShows('ALARM_URL=none npx sealpost deploy', output);
    assertManualShows('npx sealpost check', checked.output);

    project.usesPool = true;
    await changeSenderDomain(project);
    await assertRunningWorkerIsProtected(project, initialConfig);
  });

  test('runs under sealpost dev and under a plain wrangler dev', async (context) => {
    const { home, assertCommand } = await newProject(context, { init: '--database cloudflare --provider cloudflare' });
    const addedToken = (
      await assertCommand('npx sealpost token add shop --app --rules mails=shared 2>/dev/null', 0)
    ).trim();
    for (const line of ['sealpost dev', 'wrangler dev --ip 127.0.0.1 --port $SEALPOST_PORT --inspector-port 0']) {
      const ports = { SEALPOST_PORT: await freePort(), SEALPOST_PROVIDER_PORT: await freePort() };
      const child = spawn('sh', ['-c', `exec ${line}`], {
        cwd: home,
        env: { ...process.env, ...env, ...wranglerEnv(home), ...ports },
        stdio: 'ignore',
        detached: true,
      });
      try {
        const url = `http://127.0.0.1:${ports.SEALPOST_PORT}`;
        const secrets = JSON.parse(readFileSync(join(home, '.sealpost', 'secrets.json'), 'utf8'));
        await until(async () => (await postNotice(url, secrets)).body.intents[0].status === 'sent', {
          what: `${line} sends a mail`,
          timeoutMs: 90_000,
        });
        assert.equal((await postNotice(url, { producerToken: addedToken })).status, 202);
      } finally {
        process.kill(-child.pid, 'SIGINT');
        await once(child, 'exit');
      }
    }
  });

  test('creates its webhook at Resend, notifies an app in the same zone, and moves to Turso and back', async (context) => {
    const project = await newProject(context, { init: `--database cloudflare --from '${MAIL_FROM}'`, isFree: true });
    const { assertCommand } = project;
    const resend = await project.stopAfterTest(startProvider({ home: project.home, ratePerSecond: 0 }));
    const edge = await project.startEdge('sealpost', resend.url);
    const { webhooks, secret } = await startResendWebhookApi(context, project);
    let appStatus = 401;
    project.hosts['app.acme.workers.dev'] = await startJsonServer(context, () => [appStatus, {}]);
    addReportFamily(project);
    // `deploy` must add the flag that lets a Worker call another in its zone, if wrangler.toml lacks it.
    project.editConfig(/^compatibility_flags.*$/m, '');
    project.editConfig('\n[vars]', '\n[vars]\nAPP_WEBHOOK_URL = "https://app.acme.workers.dev/hook"');
    await deployAndCreateWebhook(project, { webhooks, secret });
    await connectWebhook(resend.url, { url: `${edge.url}/v1/receipts/resend`, secret, auto: true });

    // `check` follows the delivery event to the app, and passes only once the app accepts it.
    await assertCommand('npx sealpost check', 1, /stopped at "app".*http_401.*APP_WEBHOOK_SECRETS/);
    appStatus = 200;
    await assertCommand('npx sealpost events retry --env production --yes', 0);
    await assertCommand(
      'npx sealpost check',
      0,
      /^app +The app's endpoint accepted the event email\.delivered/m,
      /^rows +[\d,]+ of 100,000 written and [\d,]+ of 5,000,000 read/m,
    );

    await moveToTursoAndBack(project, edge);
    await changePublicUrl(project, edge, webhooks);

    await completeExistingWebhook(project, { webhooks, secret });
  });
});

/**
 * The lines of a command's output, without what differs between runs: ids, the progress of slow steps, and whether
 * the relay has run yet. The schema's version is left out too, so that a migration needs no change of the manual.
 */
const stableLines = (output) =>
  stripVTControlCharacters(output)
    .replace(/(ntc_|took it as |schema )[^\s,]+/g, '$1…')
    .replace(/^( {2}[^:\n]+: [\d.]+ (s|min)\b|\w+ +(waiting up to|not yet, after) ).*\n/gm, '')
    .replace(/^(relay +)(last ran at|has not run yet).*/m, '$1…')
    .trim()
    .split('\n')
    .map((line) => line.trimEnd());

/** Compares a command's output with the block of docs/deployment.md that begins with that command. */
function assertManualShows(command, output) {
  const page = readFileSync(join(root, 'docs', 'deployment.md'), 'utf8');
  const shown = page.split(`\n$ ${command}\n`)[1]?.split('\n```')[0];
  assert.ok(shown, `docs/deployment.md shows no output of ${command}`);
  assert.deepEqual(stableLines(output), stableLines(shown));
}

/** A bot challenge by Cloudflare must not be blamed on a wrong URL. */
async function assertBotChallengeIsReported(context, project, check) {
  const zone = await serve('127.0.0.1:0', async (_, response) =>
    response.writeHead(403, { 'cf-mitigated': 'challenge' }).end(),
  );
  context.after(zone.close);
  project.setVars({ PUBLIC_URL: zone.url });
  assert.doesNotMatch(await project.assertCommand(check, 1, /a bot challenge.*webhooks.*Bot Fight Mode/), /PUBLIC_URL/);
}

async function changeSenderDomain(project) {
  const { account, assertCommand } = project;
  project.setVars({ MAIL_FROM: 'Acme <No-Reply@Shop.acme.example>' });
  Object.assign(account, { sendingDomains: ['shop.acme.example'], hasMailPreviews: true });
  await assertCommand(
    'npx sealpost deploy',
    0,
    /^events +those of shop\.acme\.example/m,
    /^warning .*Turn off "Email preview"/m,
  );
  assert.doesNotMatch(
    await assertCommand('npx sealpost check', 1, /Sending was not checked.*probably bounce.*\n.*check --to /),
    /^recorded/m,
  );
}

/** Each of these three deployments would damage the running Worker, and must be refused. */
async function assertRunningWorkerIsProtected(project, initialConfig) {
  const { account, assertCommand } = project;
  const deployed = account.workers.sealpost;
  // 1. A secret is missing, and a newly generated one would not match the stored mails.
  delete deployed.secrets.KEY_SECRETS;
  await assertCommand(
    onOtherMachine('npx sealpost deploy'),
    1,
    /Durable Object may have emails already.*recorded with KEY_SECRETS/s,
  );
  // 2. A new project in the same account has the same Worker name.
  writeConfig(project, initialConfig);
  await assertCommand(
    onOtherMachine('npx sealpost deploy'),
    1,
    /has a Worker sealpost already, and this project would replace it.*other names.*set PUBLIC_URL/s,
  );
  assert.equal(project.config(), initialConfig);
  // 3. That project renames its Worker, but not its queues.
  project.editConfig(/^name = .*$/m, 'name = "shop"');
  await assertCommand(onOtherMachine('npx sealpost deploy'), 1, /would take its queue sealpost-outbox/);
  assert.deepEqual(account.workers, { sealpost: deployed });
}

async function startResendWebhookApi(context, project) {
  const webhooks = [];
  const secret = `whsec_${randomBytes(32).toString('base64')}`;
  // A mock of Resend's webhook API, which accepts only the key with full access.
  project.hosts['api.resend.com'] = await startJsonServer(context, ({ method, url, headers }, body) => {
    if (headers.authorization !== 'Bearer re_full') return [401, { name: 'restricted_api_key' }];
    if (method === 'POST') webhooks.push({ id: 'a', signing_secret: secret, ...JSON.parse(body) });
    if (method === 'PATCH' && url === '/webhooks/a') Object.assign(webhooks[0], JSON.parse(body));
    return [method === 'POST' ? 201 : 200, url.includes('?') ? { data: webhooks } : webhooks[0]];
  });
  return { webhooks, secret };
}

/** A key that may only send leaves the webhook to the user. With `re_full`, below, `deploy` creates it. */
async function deployAndCreateWebhook(project, { webhooks, secret }) {
  const { account, assertCommand } = project;
  await assertCommand('RESEND_API_KEY=re_sends npx sealpost deploy', 0, /^3\. At https:\/\/resend\.com\/webhooks/m);
  // The free plan limits the Durable Object to 1 GB.
  assert.equal(variableOf(account.workers.sealpost, 'DATABASE_LIMIT_MB'), '1000');
  // A mistyped URL must be refused before a webhook is created for it.
  project.setVars({ PUBLIC_URL: 'https://sealpost.acmee.workers.dev' });
  await assertCommand(
    'RESEND_API_KEY=re_full npx sealpost deploy',
    1,
    /that is https:\/\/sealpost\.acme\.workers\.dev\. Nothing was uploaded/,
  );
  project.setVars({ PUBLIC_URL: 'https://sealpost.acme.workers.dev' });
  project.editConfig(/^DATABASE_LIMIT_MB.*$/m, '');
  const output = await assertCommand(
    'RESEND_API_KEY=re_full npx sealpost deploy',
    0,
    /^events +Resend's webhook .* was made/m,
    /^1\. lower DATABASE_LIMIT_MB to 1000/m,
  );
  assert.deepEqual(stepsLeft(output), ['Commit the change', 'Alarms reach nobody', 'Take a backup,']);
  assert.deepEqual(
    [webhooks.map(({ endpoint }) => endpoint), account.workers.sealpost.secrets.WEBHOOK_SECRETS],
    [['https://sealpost.acme.workers.dev/v1/receipts/resend'], secret],
  );
}

/**
 * A move to the database that wrangler.toml names has three commands: a backup that closes the old database to new
 * mail, `deploy`, and a restore into the new database. This abandons one move, and then completes one each way.
 */
async function moveToTursoAndBack(project, edge) {
  const { assertCommand } = project;
  // Store a mail and an attachment, which must survive the moves below.
  const { id } = (await postNotice(edge.url, project.readSaved())).body.intents[0];
  await sendFile(edge.url, project.readSaved(), randomBytes(100_000));

  // With `keep_vars`, Cloudflare keeps each variable that an upload omits, so `deploy` must clear outdated ones.
  project.editConfig(/^/, 'keep_vars = true\n');
  const objectConfig = project.config();
  const database = await project.startDatabase();
  const tursoConfig = objectConfig.replace('\n[vars]', `\n[vars]\nDATABASE_URL = "${database.url}"`);
  const refusal = await assertMailsCannotBeLeft(project, { objectConfig, tursoConfig });
  const backupCommand = suggestedCommand(refusal, 'backup');

  // Abandon a move halfway: return to the object and reopen it.
  writeConfig(project, tursoConfig);
  await backUpAndDeploy(project, backupCommand, 'lost.db');
  writeConfig(project, objectConfig);
  await assertCommand(
    suggestedCommand(await assertCommand('npx sealpost deploy', 0), '--reopen'),
    0,
    /of https:\/\/sealpost\.acme\.workers\.dev is open/,
  );

  // Mail is refused until the restore. After it, the notice counts as a duplicate, which proves that it has moved.
  const moveAndVerify = async (file) => {
    const output = await backUpAndDeploy(project, backupCommand, file);
    assert.equal((await postNotice(edge.url, project.readSaved())).status, 503);
    await assertCommand(suggestedCommand(output, 'restore').replace('mail.db', file), 0, /waiting emails go on/);
    const [repeated] = (await postNotice(edge.url, project.readSaved())).body.intents;
    assert.deepEqual([repeated.id, repeated.duplicate], [id, true]);
  };
  writeConfig(project, tursoConfig);
  await moveAndVerify('there.db');
  await assertCommand('npx sealpost check', 0, /^backup +the last was saved less than an hour ago/m);
  writeConfig(project, objectConfig);
  await assertCommand('npx sealpost deploy', 1, /the first has emails/);
  await moveAndVerify('back.db');
  assert.equal(variableOf(project.account.workers.sealpost, 'CLOUDFLARE_PLAN'), 'free');
}

/**
 * Renaming the Worker, deleting the object or simply switching to Turso would lose the mails, and must be refused.
 * Returns the refusal of the switch, which lists the commands of a move.
 */
async function assertMailsCannotBeLeft(project, { objectConfig, tursoConfig }) {
  const { account, assertCommand } = project;
  const deployed = account.workers.sealpost;
  project.editConfig(/^name = .*$/m, 'name = "mail"');
  project.setVars({ PUBLIC_URL: 'https://mail.acme.workers.dev' });
  await assertCommand('npx sealpost deploy', 1, /another name, and its emails are in the Durable Object of sealpost/);
  await assertCommand(onOtherMachine('RESEND_API_KEY=re_full npx sealpost deploy'), 1, /another name/);

  writeConfig(project, `${objectConfig}\n[[migrations]]\ntag = "v2"\ndeleted_classes = ["SealpostDatabase"]\n`);
  await assertCommand('npx sealpost deploy', 1, /deletes or renames the class/);
  // If Cloudflare fails to describe the running Worker, `deploy` cannot rule out a loss, and must refuse too.
  account.hidesSettings = true;
  await assertCommand('npx sealpost deploy', 1, /Cloudflare did not say which database/);
  account.hidesSettings = false;

  writeConfig(project, tursoConfig);
  const refusal = await assertCommand(
    'DATABASE_TOKEN=token npx sealpost deploy',
    1,
    /the first has emails\. Nothing was uploaded/,
  );
  assert.equal(account.workers.sealpost, deployed);
  assert.deepEqual(Object.keys(account.workers), ['sealpost']);
  return refusal;
}

/** Runs the first two commands of a move, and returns the output of `deploy`, which suggests the third. */
async function backUpAndDeploy({ assertCommand }, backupCommand, file) {
  await assertCommand(backupCommand.replace('mail.db', file), 0, /1 large file/, /restore --reopen --env production/);
  const output = await assertCommand('DATABASE_TOKEN=token npx sealpost deploy', 0, /takes no email until/);
  assert.doesNotMatch(output, /--reopen/);
  return output;
}

/** A later deployment at a new URL clears the move's variables, and updates the webhook. */
async function changePublicUrl(project, edge, webhooks) {
  const { account, assertCommand } = project;
  account.domains['mail.acme.example'] = 'sealpost';
  project.hosts['mail.acme.example'] = edge.url;
  project.setVars({ PUBLIC_URL: 'https://mail.acme.example' });
  const output = await assertCommand('npx sealpost deploy', 0);
  assert.doesNotMatch(output, /takes no email/);
  const steps = ['Send a test', 'Give your app', 'Alarms reach nobody', 'Point an uptime'];
  assert.deepEqual(stepsLeft(output), steps);
  assert.match(output, /Give your app the address https:\/\/mail\.acme\.example /);
  const textOf = (name) => account.workers.sealpost.metadata.bindings.find((binding) => binding.name === name).text;
  assert.deepEqual([textOf('AWAITED_BACKUP'), textOf('DATABASE_URL')], ['', '']);
  assert.deepEqual([webhooks.length, webhooks[0].endpoint], [1, 'https://mail.acme.example/v1/receipts/resend']);
}

/** If a person has created the webhook with too few events, `deploy` adds the missing ones and fetches its secret. */
async function completeExistingWebhook(project, { webhooks, secret }) {
  const { account, assertCommand } = project;
  const { events } = webhooks[0];
  webhooks[0].events = ['contact.created', 'email.sent'];
  delete account.workers.sealpost.secrets.WEBHOOK_SECRETS;
  await assertCommand(
    onOtherMachine('RESEND_API_KEY=re_full npx sealpost deploy'),
    0,
    /is there, and now also has email\.delivered/,
  );
  assert.deepEqual(
    [webhooks.map((webhook) => webhook.events), account.workers.sealpost.secrets.WEBHOOK_SECRETS],
    [[['contact.created', ...events]], secret],
  );
}
