// Tests `sealpost deploy` and `sealpost check` from the packed package, against a real sqld. The real wrangler uploads
// to a mock of Cloudflare (`account`), and `edge` runs the uploaded Worker. `says(line, code, ...patterns)` runs a
// shell line and asserts its exit code and output. `printed` extracts a command from that output, so that the advice
// itself is tested.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { connectWebhook, startProvider } from '../../npm/lib/stack.mjs';
import { providerControl } from '../e2e/control.mjs';
import {
  addReports,
  BROUGHT,
  batchSizes,
  FILE,
  FOLLOWED,
  MAIL_FROM,
  retentions,
  STAGING,
  sendFile,
} from './deployed.mjs';
import { newProject, printed } from './project.mjs';

const webhookSecret = () => `whsec_${randomBytes(32).toString('base64')}`;

// Commit b0b31cb is release 0.2.0.
test('a deployment through Resend on the paid plan, of the project that b0b31cb wrote: production, then staging', async (context) => {
  const project = await newProject(context, {});
  const { account, says } = project;
  const resend = await project.ending(startProvider({ home: project.home, ratePerSecond: 0 }));
  const [production, staging] = [
    await project.edge('sealpost', resend.url),
    await project.edge('sealpost-staging', resend.url),
  ];
  const database = await project.database();
  // Define a kind of mail that allows attachments, for `sendFile` below.
  addReports(project);
  project.set({ DATABASE_URL: database.url, PUBLIC_URL: production.url, MAIL_FROM });
  const config = project.config();

  // `BROUGHT` sets the database token and Resend's key.
  const first = await says(
    `${BROUGHT} npx sealpost deploy`,
    0,
    /responds, and reaches its database/,
    /v1\/receipts\/resend/,
  );
  // Both queues keep messages for 14 days and deliver batches of 100, and wrangler.toml is unchanged.
  assert.deepEqual(
    [retentions(account), batchSizes(account), project.config()],
    [[1_209_600, 1_209_600], [100, 100], config],
  );
  assert.deepEqual(account.workers.sealpost.schedules, [{ cron: '* * * * *' }]);
  assert.deepEqual([account.buckets, account.workers.sealpost.hasPreviews], [[], false]);
  assert.ok(
    first.includes(
      `RESEND_BASE_URL is ${production.url}, and its RESEND_API_KEY is producerToken of .sealpost/deployed.json`,
    ),
    first,
  );
  // Send with the token that `deploy` saved (`kept`), which belongs to the default app, "app".
  assert.equal((await sendFile(production.url, project.kept())).app, 'app');
  assert.deepEqual(Buffer.from(production.toResend[0].attachments[0].content, 'base64'), FILE);

  // The check fails until Resend's webhook is set up. `FOLLOWED` matches the output of a successful check.
  const withoutEvent = await says(printed(first, 'sealpost check'), 1, /^sent /m, /stopped at "delivered"/);
  const secret = webhookSecret();
  await says(printed(withoutEvent, 'WEBHOOK_SECRETS').replace('whsec_…', secret), 0);
  assert.deepEqual(account.workers.sealpost.uploaded, { WEBHOOK_SECRETS: secret }, 'the other secrets stay');
  await connectWebhook(resend.url, { url: printed(withoutEvent, 'receipts'), secret, auto: true });
  await says('npx sealpost check production', 0, FOLLOWED, /to delivered@resend\.dev/);

  const asDeployed = account.workers.sealpost;
  const hints = await says(
    'npx sealpost deploy staging',
    1,
    /\[env\.staging\.vars\]/,
    /turso db create sealpost-staging`/,
    /deploy staging` again/,
  );
  assert.doesNotMatch(hints, /db (create|show) sealpost[ `]|\/sealpost\./);
  // Staging must not share production's database, however its URL is spelled, nor production's address.
  project.set({ DATABASE_URL: `${database.url}/`, PUBLIC_URL: staging.url, MAIL_FROM }, STAGING);
  await says('npx sealpost deploy staging', 1, /DATABASE_URL is the database of production/);
  project.set({ DATABASE_URL: database.url.replace('127.0.0.1', 'localhost') }, STAGING);
  await says(`${BROUGHT} npx sealpost deploy staging`, 1, /DATABASE_URL is the database of production/);
  project.set({ DATABASE_URL: (await project.database()).url, PUBLIC_URL: production.url }, STAGING);
  await says(`${BROUGHT} npx sealpost deploy staging`, 1, /Another Sealpost responds.*Nothing was uploaded/);

  project.set({ PUBLIC_URL: staging.url }, STAGING);
  const stagingSecret = webhookSecret();
  const second = await says(`${BROUGHT} npx sealpost deploy staging`, 0, /deployed-staging\.json/);
  await says(printed(second, 'WEBHOOK_SECRETS').replace('whsec_…', stagingSecret), 0);
  assert.equal(account.workers['sealpost-staging'].secrets.WEBHOOK_SECRETS, stagingSecret);
  await connectWebhook(resend.url, { url: printed(second, 'receipts'), secret: stagingSecret, auto: true });

  // A rejected API key pauses sending. The check must print a working command that ends the pause.
  await providerControl(resend.url).faults({ kind: 'invalid_key' });
  const paused = await says(
    printed(second, 'sealpost check'),
    1,
    /stopped at "sent".*refuses our key/,
    /RESEND_API_KEY=re_… npx sealpost deploy staging/,
  );
  await says(`${printed(paused, 'lift-pause')} --yes`, 0);
  await says('npx sealpost check staging', 0, FOLLOWED);
  assert.equal(account.workers.sealpost, asDeployed, 'nothing was uploaded to production');
});
