// Tests deployments on the free plan, with mistakes in the project, through SES and SMTP, and after an interruption.
// The real wrangler uploads to a mock of Cloudflare (`account`), and `edge` runs the uploaded Worker.
//
// - `assertCommand(line, code, ...patterns)` runs a shell line, and asserts its output and its exit code: 0 for
//   success, and 1 for a refusal or failure.
// - `suggestedCommand(output, text)` extracts the suggested command that contains `text`.
// - `setVars` and `editConfig` change wrangler.toml, and `readSaved` reads the secrets that `deploy` saved.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite, test } from 'node:test';
import { createClient } from '@libsql/client';
import { SMTPServer } from 'smtp-server';
import { Webhook } from 'svix';
import { newSigningSecret } from '../../npm/lib/secrets.mjs';
import { startProvider } from '../../npm/lib/stack.mjs';
import { startDatabase as startGuardedDatabase } from '../../npm/local/database.ts';
import { bodyOf, serve } from '../../npm/local/serve.ts';
import { until } from '../e2e/harness.mjs';
import {
  addReportFamily,
  batchSizes,
  CHECK_PASSED,
  FILE,
  FIRST_SECRETS,
  MAIL_FROM,
  retentions,
  STAGING_VARS,
  sendFile,
  stepsLeft,
} from './deployed.mjs';
import { startNewEngine } from './new-engine.mjs';
import { newProject, suggestedCommand } from './project.mjs';

const bucketOf = ({ metadata }) => metadata.bindings.find(({ name }) => name === 'FILES')?.bucket_name;
const savedPath = ({ home }) => join(home, '.sealpost', 'deployed.json');
const assertRefused = (project, line, ...patterns) => project.assertCommand(line, 1, ...patterns);

suite('a deployment', { concurrency: 2 }, () => {
  test("through Cloudflare's own binding on the free plan, and without R2: production, then staging", async (context) => {
    const project = await newProject(context, { init: '--env staging --provider cloudflare', isFree: true });
    const { account } = project;
    addReportFamily(project);
    // Add a BOM and CRLF line ends, as an editor on Windows does.
    writeFileSync(join(project.home, 'wrangler.toml'), `\ufeff${project.config().replaceAll('\n', '\r\n')}`);

    const production = await deployWithoutR2(project, {
      name: '',
      table: 'vars',
      worker: 'sealpost',
      secretsFile: 'deployed',
      r2: { mayUseR2: false },
      bucketMessage: /^bucket +none, since your Cloudflare token .* 2 MiB .*"Workers R2 Storage: Edit"/m,
    });
    await assertSendsFile(project, production);
    await assertCheckPasses(project, production);

    const staging = await deployWithoutR2(project, {
      name: 'staging',
      table: STAGING_VARS,
      worker: 'sealpost-staging',
      secretsFile: 'deployed-staging',
      r2: { mayUseR2: true, hasR2: false },
      bucketMessage: /^bucket +none, since .* no R2.* turn it on/m,
    });
    await allowRecipientsAndAddR2(project, staging);
    await assertSendsFile(project, staging);
    await assertCheckPasses(project, staging);

    // Each environment has three queues: for mails, dead letters and provider events.
    assert.equal(Object.keys(account.queues).length, 6);
    assert.deepEqual(new Set(batchSizes(account)), new Set([5]), 'a later deployment still fits');
  });

  test('names each mistake, and uploads nothing', async (context) => {
    const project = await newProject(context, { init: '--env staging' });
    await assertRefused(project, 'npx sealpost deploy', /DATABASE_URL: .*init --database cloudflare/, /MAIL_FROM: /);
    await assertRefused(project, 'npx sealpost deploy stagign', /no environment "stagign".*production, staging/);
    await assertRefused(project, 'npx sealpost check', /npx sealpost deploy` first/);

    // Start a database that accepts only the token "right".
    const database = await project.stopAfterTest(
      startGuardedDatabase({
        listen: '127.0.0.1:0',
        file: join(project.home, 'guarded.db'),
        latencyMs: 0,
        token: 'right',
      }).then((server) => ({
        ...server,
        stop: server.close,
      })),
    );
    // `deploy` stops at the first stage that fails, so each step leaves its part valid for the steps after it.
    await assertSettingMistakes(project, database);
    await assertAccountMistakes(project);
    await assertSecretMistakes(project);
    project.setVars({ DATABASE_URL: (await project.stopAfterTest(startNewEngine())).url });
    await assertRefused(project, `${FIRST_SECRETS} npx sealpost deploy`, /Turso's new engine/);
    await assertAppsTablesAreNamed(project);
    await assertStagingCannotTakeRoute(project, database);
    assert.deepEqual(project.account.writes, []);
  });

  test('through SES with SMTP as its fallback', async (context) => {
    const project = await newProject(context, { init: `--database cloudflare --provider ses --from '${MAIL_FROM}'` });
    const { account, assertCommand } = project;
    let isKeyRefused = false;
    const ses = await serve('127.0.0.1:0', async (_call, response) =>
      response.writeHead(isKeyRefused ? 403 : 200).end('{"MessageId":"ses-1"}'),
    );
    context.after(ses.close);
    const { smtpUrl, passwords } = await startSmtpServer(context);
    const keys = 'SEALPOST_AWS_ACCESS_KEY_ID=AKIAEXAMPLE SEALPOST_AWS_SECRET_ACCESS_KEY=hush-aws';
    const deploy = async (secretVariables, code, ...patterns) => {
      const output = await assertCommand(`${secretVariables} npx sealpost deploy`, code, ...patterns);
      // Both secrets contain "hush", and must never be printed.
      assert.doesNotMatch(output, /hush/);
      return output;
    };
    // `isDirect` lets the Worker open sockets, which SMTP needs.
    const edge = await project.startEdge('sealpost', undefined, { isDirect: true });

    // Nothing is uploaded while a setting or secret of either provider is missing, misplaced or malformed.
    await deploy('', 1, /SES_REGION: the AWS region/);
    project.setVars({ SES_REGION: 'eu-west-1', PUBLIC_URL: edge.url });
    project.editConfig(
      '\n[vars]',
      `\n[vars]\nSES_URL = "${ses.url}"\nFALLBACK_PROVIDER = "smtp"\nSMTP_URL = "${smtpUrl}"`,
    );
    await deploy(keys, 1, /SMTP_URL is a secret: remove it/);
    project.editConfig(/^SMTP_URL = .*\n/m, '');
    await deploy(
      `SMTP_URL=${smtpUrl}`,
      1,
      /AWS_ACCESS_KEY_ID is missing.*\n {2}SMTP_URL=… SEALPOST_AWS_ACCESS_KEY_ID=… SEALPOST_AWS_SECRET_ACCESS_KEY=… npx sealpost deploy/,
    );
    await deploy(`${keys} SMTP_URL=${smtpUrl.replace('smtp:', 'http:')}`, 1, /SMTP_URL must .*Nothing was uploaded/);
    assert.deepEqual(account.writes, []);

    // The first upload prints what is left to set up at AWS. Until that is done, `check` sees no delivery event.
    const firstOutput = await deploy(
      `${keys} SMTP_URL=${smtpUrl}`,
      0,
      /^warning +SMTP_URL names this machine/m,
      /create-configuration-set .*create-topic .*event-destination .*subscribe /s,
    );
    assert.deepEqual(JSON.parse(suggestedCommand(firstOutput, 'Statement')).Statement[0].Condition, {
      StringLike: { 'ses:FromAddress': ['*@acme.example'] },
    });
    const { SMTP_URL, AWS_SECRET_ACCESS_KEY, RESEND_API_KEY } = account.workers.sealpost.secrets;
    assert.deepEqual([SMTP_URL, AWS_SECRET_ACCESS_KEY, RESEND_API_KEY], [smtpUrl, 'hush-aws', undefined]);
    await assertCommand(
      'npx sealpost check',
      1,
      /to success@simulator\.amazonses\.com$/m,
      /^sent +ses took it/m,
      /stopped at "delivered".*create-topic/s,
    );

    // SES reports deliveries through an SNS topic. Once that is set, the advice must use its ARN.
    const topic = 'arn:aws:sns:eu-west-1:123456789012:sealpost-events';
    project.editConfig('# SES_TOPIC_ARN = ""', `SES_TOPIC_ARN = "${topic}"`);
    const secondOutput = await deploy('', 0, /SES_CONFIGURATION_SET is not set/);
    assert.ok(
      suggestedCommand(secondOutput, 'aws ').includes(
        `subscribe --region eu-west-1 --topic-arn ${topic} --protocol https --notification-endpoint ${edge.url}/v1/receipts/ses`,
      ),
    );
    // `uploaded` holds the secrets that the last upload set. This one changed none.
    assert.deepEqual(account.workers.sealpost.uploaded, {});
    assert.deepEqual(stepsLeft(await deploy('', 0)), ['Alarms reach nobody', 'Take a backup,']);

    // SES now refuses the key, so the Worker pauses SES and sends through SMTP.
    isKeyRefused = true;
    const fallbackOutput = await assertCommand(
      'npx sealpost check',
      0,
      /^fallback +the email went through smtp.*\n {2}SEALPOST_AWS_ACCESS_KEY_ID=…/m,
      /^delivered +is not known: smtp has no delivery events/m,
    );
    assert.deepEqual(passwords, ['hush-smtp']);
    assert.equal(
      suggestedCommand(fallbackOutput, 'lift-pause'),
      "npx sealpost lift-pause 'provider:ses' --env production",
    );
  });

  test('through SMTP needs SMTP_URL, and `check` mails the sender', async (context) => {
    const project = await newProject(context, { init: `--database cloudflare --provider smtp --from '${MAIL_FROM}'` });
    // One response that fits every request of the check.
    const mail = { status: 'sent', claimCount: 1, intents: [{ id: 'a' }] };
    const worker = await serve('127.0.0.1:0', async ({ url, method }, response) =>
      response
        .writeHead(method === 'POST' ? 202 : 200)
        .end(JSON.stringify(url === '/health' ? { status: 'ok', schemaVersion: 1 } : mail)),
    );
    context.after(worker.close);
    project.setVars({ PUBLIC_URL: worker.url });
    await project.assertCommand('npx sealpost deploy', 1, /SMTP_URL is missing: smtps:\/\/user:password@host:465/);
    const line = 'SEALPOST_PRODUCER_TOKEN=a SEALPOST_OPERATOR_TOKEN=b npx sealpost check';
    await project.assertCommand(line, 0, /<mail@acme\.example>$/m);
  });

  test('resumes after a failure, and never cuts stored mails off from their files or secrets', async (context) => {
    // The first upload fails after `deploy` has saved new secrets.
    const project = await newProject(context, { init: '', failsUploads: true });
    const { account, assertCommand } = project;
    const resend = await project.stopAfterTest(startProvider({ home: project.home }));
    // No Worker "nobody" is ever uploaded, so `emptyEdge.url` responds with 404.
    const edge = await project.startEdge('sealpost', resend.url);
    const emptyEdge = await project.startEdge('nobody');
    addReportFamily(project);
    project.setVars({ DATABASE_URL: (await project.startDatabase()).url, PUBLIC_URL: emptyEdge.url, MAIL_FROM });
    const calls = [];
    const app = await serve('127.0.0.1:0', async (call, response) => {
      calls.push({ body: await bodyOf(call), headers: call.headers });
      response.end();
    });
    context.after(() => app.close());
    project.editConfig('\n[vars]', `\n[vars]\nAPP_WEBHOOK_URL = "${app.url}/hook"`);
    await assertCommand(
      `${FIRST_SECRETS} WEBHOOK_SECRETS=${newSigningSecret()} npx sealpost deploy`,
      1,
      /The upload failed/,
      /goes on from here/,
    );
    const { keySecrets, recipientSecret, APP_WEBHOOK_SECRETS: appSecret } = project.readSaved();

    // The second run reuses those secrets and the queues. It uploads a working Worker, but reports the wrong URL.
    account.failsUploads = false;
    assert.doesNotMatch(
      await assertCommand('npx sealpost deploy --wait 0', 1, /was uploaded, but .*responds with 404.*PUBLIC_URL/),
      /create the queues|closed/,
    );
    await assertCommand('npx sealpost check', 1, /stopped at "worker".*responds with 404/);
    assert.equal(account.workers.sealpost.secrets.KEY_SECRETS, keySecrets);

    // The Worker runs at its real URL. This file is large enough to be stored in R2, which later steps rely on.
    const large = randomBytes(3 * 2 ** 20);
    await sendFile(edge.url, project.readSaved(), large);
    assert.ok(Buffer.from(edge.toResend[0].attachments[0].content, 'base64').equals(large));

    // Its events are signed with the secret that the failed first run saved.
    const call = await until(() => calls[0], { what: 'the app receives an event' });
    new Webhook(appSecret).verify(call.body, call.headers);

    await addSecondEndpoint(project, { app, appSecret, edge, emptyEdge });

    await assertBucketCannotBeLost(project);

    await deployWithoutSavedSecrets(project);

    await redeployDeletedWorker(project, { keySecrets, recipientSecret });
  });
});

/** Deploys the environment `name` on the free plan. `r2` changes the account so that R2 is unavailable. */
async function deployWithoutR2(project, { name, table, worker, secretsFile, r2, bucketMessage }) {
  const { account, assertCommand } = project;
  Object.assign(account, r2);
  const edge = await project.startEdge(worker);
  const domain = `${name || 'mail'}.acme.example`;
  project.setVars(
    { DATABASE_URL: (await project.startDatabase()).url, PUBLIC_URL: edge.url, MAIL_FROM: `mail@${domain}` },
    table,
  );
  const output = await assertCommand(
    `DATABASE_TOKEN=database-token npx sealpost deploy ${name}`,
    0,
    /^plan +free/m,
    /^database +schema \d+ now$/m,
    /^warning .*only your account's verified addresses.*\nwarning .*Turso needs Workers Paid[\s\S]*^worker +uploaded/m,
    new RegExp(`email sending enable ${domain} --config wrangler.toml --env=`),
    /DMARC policy p=reject/,
    bucketMessage,
  );
  assert.deepEqual(
    [output.match(/Turso needs Workers Paid/g).length, output.match(/verified addresses/g).length],
    [1, 1],
  );
  // On the free plan, queues keep messages for one day and deliver batches of five.
  assert.deepEqual([new Set(retentions(account)), new Set(batchSizes(account))], [new Set([86_400]), new Set([5])]);
  assert.equal('RESEND_API_KEY' in account.workers[worker].secrets, false);
  assert.equal(bucketOf(account.workers[worker]), undefined);
  assert.deepEqual(
    readdirSync(project.home).filter((entry) => entry.startsWith('.wrangler-')),
    [],
  );
  // Remove any subscription to provider events, and check that the suggested command for creating one works.
  account.subscriptions.length = 0;
  await assertCommand(suggestedCommand(output, 'subscription create').replace('ZONE_ID', '0'.repeat(32)), 0);

  return { worker, secretsFile, edge, domain, output };
}

/** Staging mails nobody at first. Its next deployment names the recipients, and gets a bucket. */
async function allowRecipientsAndAddR2(project, { worker, output }) {
  const { account, assertCommand } = project;
  assert.match(output, /^\d\. staging emails nobody yet\. .*ALLOWED_RECIPIENTS under \[env\.staging\.vars\]/m);
  await assertCommand(
    suggestedCommand(output, 'sealpost check'),
    1,
    /emails nobody yet/,
    /stopped at "sent".*does not name its recipient.*REDIRECT_TO/,
  );
  project.setVars({ ALLOWED_RECIPIENTS: 'ada@example.org, @staging.acme.example' }, STAGING_VARS);
  account.hasR2 = true;
  const laterOutput = await assertCommand(
    'npx sealpost deploy staging',
    0,
    /staging emails only ada@example\.org, @staging\.acme\.example; everybody else is left out/,
  );
  assert.doesNotMatch(laterOutput, /create the queues/);
  assert.deepEqual(stepsLeft(laterOutput), ['Alarms reach nobody']);
  assert.deepEqual(
    [account.buckets, bucketOf(account.workers[worker])],
    [['sealpost-staging-files'], 'sealpost-staging-files'],
  );
}

async function assertSendsFile(project, { edge, secretsFile }) {
  await sendFile(edge.url, project.readSaved(secretsFile));
  const sentFile = () =>
    join(
      edge.sentFolder,
      readdirSync(edge.sentFolder, { recursive: true }).find((entry) => entry.endsWith('.pdf')),
    );
  // Miniflare writes the file after it has responded.
  await until(() => readFileSync(sentFile()).equals(FILE), { what: 'the file has its own bytes' });
}

async function assertCheckPasses(project, { edge, domain, output }) {
  // `check` waits for a delivery event. Send one as soon as it prints the provider's message id.
  let eventSent;
  const checked = await project.sh(suggestedCommand(output, 'sealpost check'), (outputSoFar) => {
    const [, messageId] = /took it as (.*)\n/.exec(outputSoFar) ?? [];
    if (messageId) eventSent ??= edge.tellDelivered(messageId, `mail@${domain}`);
  });
  await eventSent;
  assert.match(checked.output, CHECK_PASSED);
  assert.equal(checked.code, 0);
}

/** Tries wrong settings in wrangler.toml, and leaves valid ones. */
async function assertSettingMistakes(project, database) {
  const { account } = project;
  // Two environments may share a bucket if their ENVIRONMENT differs, because it prefixes their files' names.
  project.editConfig('sealpost-staging-files', 'sealpost-files');
  const validVars = {
    ENVIRONMENT: 'production',
    DATABASE_URL: database.url,
    PUBLIC_URL: (await project.startEdge('sealpost')).url,
    MAIL_FROM,
    QUEUE_NAME: 'sealpost-outbox',
  };
  for (const [mistake, pattern] of [
    [{ MAIL_FROM: 'Acme Ltd' }, /MAIL_FROM must be one mailbox/],
    [{ ENVIRONMENT: 'staging' }, /staging has the same bucket and the same ENVIRONMENT/],
    [{ QUEUE_NAME: 'outbox' }, /QUEUE_NAME names a queue that no \[\[queues\.consumers\]\] reads/],
    [{ PUBLIC_URL: 'https://mail.acme.workers.dev' }, /PUBLIC_URL is the address of another Worker/],
  ]) {
    project.setVars({ ...validVars, ...mistake });
    await assertRefused(project, 'CLOUDFLARE_API_TOKEN= npx sealpost deploy', pattern);
  }
  project.setVars({ ...validVars, PUBLIC_URL: 'https://change-me.invalid' });
  account.subdomain = undefined;
  await assertRefused(project, 'npx sealpost deploy', /no workers\.dev subdomain yet.*Otherwise set PUBLIC_URL/);
  account.subdomain = 'acme';
  project.setVars(validVars);
}

async function assertAccountMistakes(project) {
  const { account } = project;
  await assertRefused(project, 'unset CLOUDFLARE_API_TOKEN; npx sealpost deploy', /Nobody is logged in/);
  await assertRefused(
    project,
    'CLOUDFLARE_API_TOKEN=expired npx sealpost deploy',
    /Cloudflare refuses your token.*\nCloudflare said: .*\[code: \d+\]/,
  );
  // Imitate a Worker that exists but has no uploaded version: listing its secrets fails with code 10222.
  account.withoutVersion = 'sealpost/secrets';
  await assertRefused(project, 'npx sealpost deploy', /delete that empty Worker.*code: 10222/s);
  account.withoutVersion = undefined;
  account.accounts = 2;
  // Clear wrangler's cache, which still selects the first account.
  rmSync(join(project.home, 'wrangler-cache'), { recursive: true });
  await assertRefused(project, 'npx sealpost deploy', /several Cloudflare accounts.*account_id/);
  await assertRefused(project, `CF_ACCOUNT_ID=${'2'.repeat(32)} npx sealpost deploy`, /DATABASE_TOKEN is missing/);
  account.accounts = 1;
}

/** Tries missing or malformed secrets, and the settings that need them. */
async function assertSecretMistakes(project) {
  const { assertCommand } = project;
  await assertRefused(project, 'npx sealpost deploy', /DATABASE_TOKEN is missing: `turso db tokens create sealpost`/);
  // A rule for an app that has no token yet causes only a warning.
  project.editConfig('\n[vars]', '\n[vars]\nPRODUCER_RULES = "blog: mails=own"');
  await assertCommand(
    `${FIRST_SECRETS} DATABASE_TOKEN=right npx sealpost deploy --dry-run`,
    0,
    /^warning .*token add blog --app/m,
  );
  project.setVars({ PRODUCER_RULES: 'app: resend=contacts' });
  await assertRefused(
    project,
    `${FIRST_SECRETS} npx sealpost deploy`,
    /RESEND_ACCOUNT_KEY is missing: the rule resend=/,
  );
  project.setVars({ PRODUCER_RULES: 'app: mails=own' });
  project.editConfig('\n[vars]', '\n[vars]\nAPP_WEBHOOK_URL = "app.invalid/hook"');
  await assertRefused(project, 'npx sealpost deploy', /APP_WEBHOOK_URL must be/);
  project.setVars({ APP_WEBHOOK_URL: 'http://127.0.0.1:9/hook' });
  await assertRefused(
    project,
    `${FIRST_SECRETS} DATABASE_TOKEN=right APP_WEBHOOK_SECRETS=secret npx sealpost deploy`,
    /APP_WEBHOOK_SECRETS must have/,
  );
  await assertRefused(
    project,
    `${FIRST_SECRETS} RESEND_API_KEY=producer_a npx sealpost deploy`,
    /RESEND_API_KEY is an app's token/,
  );
  await assertRefused(
    project,
    `${FIRST_SECRETS} DATABASE_TOKEN=right WEBHOOK_SECRETS=secret npx sealpost deploy`,
    /WEBHOOK_SECRETS must be/,
  );
  await assertRefused(
    project,
    `${FIRST_SECRETS} npx sealpost deploy`,
    /the database refuses the token/,
    /DATABASE_TOKEN=… npx sealpost deploy/,
  );
}

/** Staging inherits this top-level route, and must not take it from production. */
async function assertStagingCannotTakeRoute(project, database) {
  project.editConfig(/^/, 'routes = [{ pattern = "mail.acme.example", custom_domain = true }]\n');
  for (const PUBLIC_URL of ['https://change-me.invalid', 'https://sealpost-staging.acme.workers.dev']) {
    project.setVars({ DATABASE_URL: database.url, PUBLIC_URL, MAIL_FROM }, STAGING_VARS);
    await assertRefused(project, 'npx sealpost deploy staging', /staging would take the domain mail\.acme\.example/);
    assert.doesNotMatch(project.config(), /https:\/\/mail\.acme\.example/);
  }
}

async function startSmtpServer(context) {
  const passwords = [];
  const smtp = new SMTPServer({
    allowInsecureAuth: true,
    disableReverseLookup: true,
    closeTimeout: 1,
    onAuth({ password }, _session, done) {
      passwords.push(password);
      done(null, { user: passwords.length });
    },
    onData: (stream, _session, done) => stream.resume().on('end', done),
  });
  await once(smtp.listen(0, '127.0.0.1'), 'listening');
  context.after(() => smtp.close());
  const smtpUrl = `smtp://acme:hush-smtp@127.0.0.1:${smtp.server.address().port}`;
  return { smtpUrl, passwords };
}

/** A further endpoint gets a secret of its own, and the first keeps its secret. */
async function addSecondEndpoint(project, { app, appSecret, edge, emptyEdge }) {
  const { account, assertCommand } = project;
  project.setVars({ PUBLIC_URL: edge.url, APP_WEBHOOK_URL: `${app.url}/hook, app:${app.url}/own` });
  const output = await assertCommand(
    'npx sealpost deploy',
    0,
    /^1\. Keep a copy/m,
    /Give the app at .*\/own the secret .*deployed\.json: in APP_WEBHOOK_SECRETS, the whsec_… after "app:"/,
  );
  assert.ok(
    output.includes(
      `its webhook to ${emptyEdge.url}/v1/receipts/resend must now lead to\n     ${edge.url}/v1/receipts/resend`,
    ),
    output,
  );
  const [sharedSecret, appOnlySecret] = account.workers.sealpost.uploaded.APP_WEBHOOK_SECRETS.split(',app:');
  assert.equal(sharedSecret, appSecret);
  assert.notEqual(appOnlySecret, sharedSecret);
  assert.ok(!output.includes(appOnlySecret));
  assert.equal(project.readSaved().APP_WEBHOOK_SECRETS, `${sharedSecret},app:${appOnlySecret}`);
}

/** The large attachment is in R2, so each deployment that would lose access to the bucket is refused. */
async function assertBucketCannotBeLost(project) {
  const { account, assertCommand } = project;
  const workerWithFiles = account.workers.sealpost;
  for (const { right, wrong, pattern } of [
    { right: '"FILES"', wrong: '"OTHER"', pattern: /have files in R2, and wrangler\.toml has no \[\[r2_buckets\]\]/ },
    {
      right: '"sealpost-files"',
      wrong: '"other-files"',
      pattern: /have files in sealpost-files\/production\/, and the Worker would look for them in other-files/,
    },
  ]) {
    project.editConfig(right, wrong);
    await assertCommand('npx sealpost deploy', 1, pattern);
    project.editConfig(wrong, right);
  }
  account.hasR2 = false;
  await assertCommand(
    'npx sealpost deploy',
    1,
    /have files in the bucket sealpost-files, but your Cloudflare account has no R2/,
  );
  assert.equal(account.workers.sealpost, workerWithFiles, 'nothing was uploaded');
}

/** Somebody else deployed it: this machine knows no secrets, and its token may not use R2. */
async function deployWithoutSavedSecrets(project) {
  const { account, assertCommand } = project;
  Object.assign(account, { hasR2: true, mayUseR2: false });
  rmSync(savedPath(project));
  await assertCommand(
    'DATABASE_TOKEN=database-token npx sealpost deploy',
    0,
    /sign in with an operator's token: whoever deployed it first/,
  );
  assert.deepEqual(account.workers.sealpost.uploaded, { DATABASE_TOKEN: 'database-token' });
  assert.equal(bucketOf(account.workers.sealpost), 'sealpost-files');
}

/** The Worker was deleted, and its mails are still in the database. */
async function redeployDeletedWorker(project, { keySecrets, recipientSecret }) {
  const { account, assertCommand } = project;
  account.workers = {};
  await assertCommand(`${FIRST_SECRETS} npx sealpost deploy`, 1, /has emails already.*keySecrets and recipientSecret/s);
  assert.deepEqual(account.workers, {});
  writeFileSync(savedPath(project), JSON.stringify({ keySecrets, recipientSecret }));
  await assertCommand(`${FIRST_SECRETS} npx sealpost deploy`, 0);
  const { KEY_SECRETS, RECIPIENT_SECRET } = account.workers.sealpost.secrets;
  assert.deepEqual([KEY_SECRETS, RECIPIENT_SECRET], [keySecrets, recipientSecret]);
}

/** The database is an app's, which has two tables with Sealpost's names. */
async function assertAppsTablesAreNamed(project) {
  const options = { listen: '127.0.0.1:0', file: join(project.home, 'app.db'), latencyMs: 0 };
  const { url } = await project.stopAfterTest(
    startGuardedDatabase(options).then((server) => ({ ...server, stop: server.close })),
  );
  const app = createClient({ url });
  await app.batch(['CREATE TABLE leads (email)', 'CREATE TABLE invitations (email)']);
  project.setVars({ DATABASE_URL: url });
  for (const command of ['deploy --dry-run', 'deploy', `migrate --url ${url}`]) {
    await assertRefused(project, `${FIRST_SECRETS} npx sealpost ${command}`, /its own leads, invitations.*of its own/);
  }
  assert.equal((await app.execute('SELECT * FROM sqlite_schema')).rows.length, 2);
  await app.batch(['DROP TABLE leads', 'ALTER TABLE invitations RENAME TO sealpost_outbox']);
  await project.assertCommand(`${FIRST_SECRETS} npx sealpost deploy --dry-run`, 0, /^warning +.*your app's database/m);
}
