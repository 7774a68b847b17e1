// Tests `sealpost deploy` and `sealpost check` from the packed package, against a real sqld. The real wrangler uploads
// to a mock of Cloudflare (`account`), and `edge` runs the uploaded Worker. `assertCommand(line, code, ...patterns)`
// runs a shell line and asserts its exit code and output. `suggestedCommand` extracts a command from that output, so
// that the advice itself is tested.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { connectWebhook, startProvider } from '../../npm/lib/stack.mjs';
import { providerControl } from '../e2e/control.mjs';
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
  variableOf,
} from './deployed.mjs';
import { newProject, suggestedCommand } from './project.mjs';

const webhookSecret = () => `whsec_${randomBytes(32).toString('base64')}`;

test('a deployment through Resend on the paid plan: production, then staging', async (context) => {
  const project = await newProject(context, { init: '--env staging' });
  const { account, assertCommand } = project;
  const resend = await project.stopAfterTest(startProvider({ home: project.home, ratePerSecond: 0 }));
  const production = await project.startEdge('sealpost', resend.url);
  const staging = await project.startEdge('sealpost-staging', resend.url);
  const database = await project.startDatabase();
  // Define a kind of mail that allows attachments, for `sendFile` below.
  addReportFamily(project);
  project.setVars({ DATABASE_URL: database.url, PUBLIC_URL: production.url, MAIL_FROM });
  const config = project.config();

  // `FIRST_SECRETS` sets the database token and Resend's key.
  const productionOutput = await assertCommand(
    `${FIRST_SECRETS} npx sealpost deploy`,
    0,
    /^Sealpost is deployed for production, and reaches its database/m,
    /v1\/receipts\/resend/,
  );
  // Both queues keep messages for 14 days and deliver batches of 100, and wrangler.toml is unchanged.
  assert.deepEqual(
    [retentions(account), batchSizes(account), project.config()],
    [[1_209_600, 1_209_600], [100, 100], config],
  );
  assert.deepEqual(account.workers.sealpost.schedules, [{ cron: '* * * * *' }]);
  assert.deepEqual([account.buckets, account.workers.sealpost.hasPreviews], [['sealpost-files'], false]);
  assert.ok(
    productionOutput.includes(
      `${production.url} and producerToken from .sealpost/deployed.json. With Resend's SDK, these are RESEND_BASE_URL and RESEND_API_KEY`,
    ),
    productionOutput,
  );
  // Send with the token that `deploy` saved, which belongs to the default app, "app".
  assert.equal((await sendFile(production.url, project.readSaved())).app, 'app');
  assert.deepEqual(Buffer.from(production.toResend[0].attachments[0].content, 'base64'), FILE);

  // The check fails until Resend's webhook is set up.
  const withoutEvent = await assertCommand(
    suggestedCommand(productionOutput, 'sealpost check'),
    1,
    /^alarms +reach nobody: ALARM_URL is not set/m,
    /^sent /m,
    /stopped at "delivered"/,
  );
  const secret = webhookSecret();
  await assertCommand(suggestedCommand(withoutEvent, 'WEBHOOK_SECRETS').replace('whsec_…', secret), 0);
  assert.deepEqual(account.workers.sealpost.uploaded, { WEBHOOK_SECRETS: secret }, 'the other secrets stay');
  await connectWebhook(resend.url, { url: suggestedCommand(withoutEvent, 'receipts'), secret, auto: true });
  await assertCommand('npx sealpost check production', 0, CHECK_PASSED, /to delivered@resend\.dev/);

  const productionWorker = account.workers.sealpost;
  const hints = await assertCommand(
    'npx sealpost deploy staging',
    1,
    /\[env\.staging\.vars\]/,
    /turso db create sealpost-staging`/,
    /deploy staging` again/,
  );
  assert.doesNotMatch(hints, /db (create|show) sealpost[ `]|\/sealpost\./);
  // Staging must not share production's database, however its URL is spelled, nor production's address.
  project.setVars({ DATABASE_URL: `${database.url}/`, PUBLIC_URL: staging.url, MAIL_FROM }, STAGING_VARS);
  await assertCommand('npx sealpost deploy staging', 1, /DATABASE_URL is the database of production/);
  project.setVars({ DATABASE_URL: database.url.replace('127.0.0.1', 'localhost') }, STAGING_VARS);
  await assertCommand(`${FIRST_SECRETS} npx sealpost deploy staging`, 1, /DATABASE_URL is the database of production/);
  project.setVars({ DATABASE_URL: (await project.startDatabase()).url, PUBLIC_URL: production.url }, STAGING_VARS);
  await assertCommand(
    `${FIRST_SECRETS} npx sealpost deploy staging`,
    1,
    /Another Sealpost responds.*Nothing was uploaded/,
  );

  project.setVars({ PUBLIC_URL: staging.url, ALLOWED_RECIPIENTS: '@resend.dev' }, STAGING_VARS);
  const stagingSecret = webhookSecret();
  const stagingOutput = await assertCommand(
    `${FIRST_SECRETS} npx sealpost deploy staging`,
    0,
    /deployed-staging\.json/,
  );
  await assertCommand(suggestedCommand(stagingOutput, 'WEBHOOK_SECRETS').replace('whsec_…', stagingSecret), 0);
  assert.equal(account.workers['sealpost-staging'].secrets.WEBHOOK_SECRETS, stagingSecret);
  await connectWebhook(resend.url, {
    url: suggestedCommand(stagingOutput, 'receipts'),
    secret: stagingSecret,
    auto: true,
  });

  // A rejected API key pauses sending. The check must print a working command that ends the pause.
  await providerControl(resend.url).faults({ kind: 'invalid_key' });
  const paused = await assertCommand(
    suggestedCommand(stagingOutput, 'sealpost check'),
    1,
    /stopped at "sent".*refuses our key/,
    /RESEND_API_KEY=re_… npx sealpost deploy staging/,
  );
  await assertCommand(`${suggestedCommand(paused, 'lift-pause')} --yes`, 0);
  await assertCommand('npx sealpost check staging', 0, CHECK_PASSED);
  assert.deepEqual(
    ['sealpost', 'sealpost-staging'].map((name) => variableOf(account.workers[name], 'DEPLOY_TARGET')),
    ['--env production', '--env staging'],
  );
  assert.equal(account.workers.sealpost, productionWorker, 'nothing was uploaded to production');
});
