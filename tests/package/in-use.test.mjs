// Tests `deploy` and `check` on accounts that send email already, where somebody has the only webhook or subscription.
// deploy.test.mjs explains the helpers.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { RESEND_EVENTS } from '../../npm/deploy/resend-webhooks.ts';
import { EVENTS } from '../../npm/deploy/subscriptions.ts';
import { MAIL_FROM, STAGING_VARS } from './deployed.mjs';
import { newProject, suggestedCommand } from './project.mjs';
import { FULL_KEY, newWebhook, startJsonServer, startResendAccount, startSesAccount } from './provider-accounts.ts';

const initFor = (provider) => `--database cloudflare --provider ${provider} --from '${MAIL_FROM}' --env staging`;
const endpointOf = (worker) => `https://${worker}.acme.workers.dev/v1/receipts/resend`;
const DEPLOY = `RESEND_API_KEY=${FULL_KEY} npx sealpost deploy`;

/** Runs `check` against a Worker whose mail is sent and gets no event, and asserts its advice. */
async function assertAdvice(context, project, env, ...patterns) {
  const host = `sealpost${env && `-${env}`}.acme.workers.dev`;
  const edgeUrl = project.hosts[host];
  const health = { status: 'ok', troubles: [], schemaVersion: 1 };
  const mail = { status: 'sent', claimCount: 1, intents: [{ id: 'a' }] };
  project.hosts[host] = await startJsonServer(context, ({ method, url }) => [
    method === 'POST' ? 202 : 200,
    url === '/health' ? health : mail,
  ]);
  const output = await project.assertCommand(`npx sealpost check ${env} --wait 0 --to a@example.org`, 1, ...patterns);
  project.hosts[host] = edgeUrl;
  return output;
}

async function withResend(context, webhooks) {
  const project = await newProject(context, { init: initFor('resend') });
  const resend = await startResendAccount(context, webhooks);
  project.hosts['api.resend.com'] = resend.url;
  for (const name of ['sealpost', 'sealpost-staging']) await project.startEdge(name);
  return { project, resend, secretOf: (name) => project.account.workers[name].secrets.WEBHOOK_SECRETS };
}

test("the team's own webhook at Resend is named and left alone, and the way over works", async (context) => {
  const theirs = newWebhook({ endpoint: 'https://shop.example/hooks?token=hush' });
  const { project, resend, secretOf } = await withResend(context, [{ ...theirs }]);
  const taken = /has one, to https:\/\/shop\.example\/hooks\. .*\$20 a month.*present receiver then gets no events/s;
  const output = await project.assertCommand(DEPLOY, 0, /refused a further webhook \(status 403: Your plan/, taken);
  assert.doesNotMatch(output, /hush|add a webhook/);
  assert.deepEqual(resend.webhooks, [theirs]);
  await assertAdvice(context, project, '', taken);

  // The user points it at Sealpost. Resend may have disabled it meanwhile.
  Object.assign(resend.webhooks[0], { endpoint: endpointOf('sealpost'), status: 'disabled' });
  await assertAdvice(context, project, '', /webhook to \S+ is disabled/);
  resend.failsWith = 500;
  await project.assertCommand(DEPLOY, 0, /did not set up the webhook \(status 500.*deploy` again/);
  resend.failsWith = 0;
  await project.assertCommand(DEPLOY, 0, /^events .* is there, and is enabled again, and now also has/m);
  const [{ status, events }] = resend.webhooks;
  assert.deepEqual([status, events.sort()], ['enabled', RESEND_EVENTS.toSorted()]);
  assert.equal(secretOf('sealpost'), theirs.signing_secret);
});

test("production gets Resend's only webhook although staging came first, and keeps it", async (context) => {
  const { project, resend, secretOf } = await withResend(context);
  const endpoints = () => resend.webhooks.map(({ endpoint }) => endpoint);
  await project.assertCommand(`${DEPLOY} staging`, 0, /^events .* was made/m);
  const sourced = `KEY_SECRETS=${project.readSaved('deployed-staging').keySecrets} ${DEPLOY}`;
  await project.assertCommand(sourced, 1, /would get these secrets of staging: KEY_SECRETS\./);
  await project.assertCommand(DEPLOY, 0, /^events .* of staging was deleted/m, /^events .* was made/m);
  assert.notEqual(secretOf('sealpost'), secretOf('sealpost-staging'));
  assert.equal(secretOf('sealpost'), resend.webhooks[0].signing_secret);

  const taken = /resend \(production's\)\. .*the key of another account/s;
  assert.doesNotMatch(await project.assertCommand(`${DEPLOY} staging`, 0, taken), /change that webhook's address/);
  await assertAdvice(context, project, 'staging', taken);
  assert.deepEqual(endpoints(), [endpointOf('sealpost')]);

  resend.limit = 2;
  await project.assertCommand(`${DEPLOY} staging`, 0, /^events .* was made/m);
  assert.deepEqual(endpoints(), ['sealpost', 'sealpost-staging'].map(endpointOf));
  assert.equal(secretOf('sealpost-staging'), resend.webhooks[1].signing_secret);

  // As in another account, the webhook that staging has made is not there.
  resend.webhooks.length = 0;
  await project.assertCommand(`${DEPLOY} staging`, 0, /^events .* was made/m);
  assert.deepEqual(endpoints(), [endpointOf('sealpost-staging')]);
  assert.equal(secretOf('sealpost-staging'), resend.webhooks[0].signing_secret);

  const copy = 'cp .sealpost/deployed.json .sealpost/deployed-staging.json';
  await project.assertCommand(
    `${copy} && ${DEPLOY} staging`,
    1,
    /deployed-staging\.json has the secrets of production/,
  );
});

test("a new key of AWS removes the Worker's session token", async (context) => {
  const project = await newProject(context, { init: initFor('ses') });
  await project.startEdge('sealpost');
  project.setVars({ SES_REGION: 'eu-west-1' });
  const deploy = (key) => `SEALPOST_AWS_ACCESS_KEY_ID=${key} SEALPOST_AWS_SECRET_ACCESS_KEY=${key} npx sealpost deploy`;
  await project.assertCommand(`SEALPOST_AWS_SESSION_TOKEN=old ${deploy('ASIAOLD')}`, 0, /has AWS_SESSION_TOKEN/);
  await project.assertCommand(`${deploy('AKIANEW')} --env production`, 0, /AWS_SESSION_TOKEN is removed/);
  const { AWS_ACCESS_KEY_ID, AWS_SESSION_TOKEN } = project.account.workers.sealpost.secrets;
  assert.deepEqual([AWS_ACCESS_KEY_ID, AWS_SESSION_TOKEN], ['AKIANEW', undefined]);
});

const subscription = (id, domain, more) => ({
  id,
  enabled: true,
  events: ['message.bounced'],
  source: { type: 'email.sending', domain },
  destination: { type: 'queues.queue', queue_id: 'id-bounces' },
  ...more,
});

test("a domain's subscription in the team's own queue is named, and moved only if the user agrees", async (context) => {
  // The domain's own is on the second page.
  const others = Array.from({ length: 100 }, (_, at) => subscription(`other-${at}`, `${at}.example`));
  const project = await newProject(context, {
    init: initFor('cloudflare'),
    zones: ['acme.example'],
    sendingDomains: ['acme.example'],
    queues: { bounces: { queue_id: 'id-bounces', queue_name: 'bounces', consumers: [{ script: 'shop' }] } },
    subscriptions: [...others, subscription('theirs', 'acme.example')],
  });
  const { account, assertCommand, home } = project;
  await project.startEdge('sealpost');
  const theirs = account.subscriptions.at(-1);
  const taken = /the queue bounces of the Worker shop has it.*subdomain.*gets no event of acme\.example.*--id theirs/s;
  for (const output of [
    await assertCommand('npx sealpost deploy', 0, taken),
    await assertAdvice(context, project, '', taken),
  ])
    assert.doesNotMatch(output, /subscription create/);
  assert.deepEqual(theirs, subscription('theirs', 'acme.example'));

  project.usesPool = false;
  writeFileSync(join(home, 'terminal.cjs'), 'process.stdin.isTTY = true;');
  await assertCommand(
    'echo y | NODE_OPTIONS="$NODE_OPTIONS --require ./terminal.cjs" npx sealpost deploy',
    0,
    /Move it to Sealpost\?.*no longer go to the queue bounces/s,
  );
  assert.deepEqual(
    [theirs.destination.queue_id, theirs.events.sort()],
    ['id-sealpost-email-events', EVENTS.toSorted()],
  );
});

test('a subscription that is disabled or lacks events is mended, and a wildcard lets a domain send', async (context) => {
  const project = await newProject(context, {
    init: initFor('cloudflare'),
    zones: ['acme.example'],
    sendingDomains: ['*.acme.example'],
  });
  const { account, assertCommand } = project;
  await project.startEdge('sealpost-staging');
  project.setVars({ MAIL_FROM: 'mail@staging.acme.example' }, STAGING_VARS);
  assert.doesNotMatch(await assertCommand('npx sealpost deploy staging', 0, /come through/), /sending enable/);
  const [ours] = account.subscriptions;
  for (const [defect, advice] of [
    [{ enabled: false }, /staging\.acme\.example is disabled\. `npx sealpost deploy staging`/],
    [{ events: ['message.bounced'] }, /staging\.acme\.example lacks message\.delivered, /],
  ]) {
    Object.assign(ours, defect);
    await assertAdvice(context, project, 'staging', advice);
    await assertCommand('npx sealpost deploy staging', 0, /^events .* is now enabled, with all events/m);
    assert.deepEqual([ours.enabled, ours.events.toSorted()], [true, EVENTS.toSorted()]);
  }
});

test('the printed policy lets SES send with a default configuration set, and check names a narrower one', async (context) => {
  const project = await newProject(context, { init: initFor('ses') });
  const { assertCommand } = project;
  const ses = await startSesAccount(context);
  await project.startEdge('sealpost');
  project.setVars({ SES_REGION: 'eu-west-1' });
  project.editConfig('\n[vars]', `\n[vars]\nSES_URL = "${ses.url}"`);
  // `deploy` takes the keys that this machine has saved.
  await assertCommand('mkdir -p .sealpost', 0);
  const keys = { AWS_ACCESS_KEY_ID: 'AKIA', AWS_SECRET_ACCESS_KEY: 'a' };
  writeFileSync(join(project.home, '.sealpost', 'deployed.json'), JSON.stringify(keys));
  const policy = suggestedCommand(
    await assertCommand('npx sealpost deploy', 0, /default configuration set/),
    'Statement',
  );

  ses.resources = ['identity/*', 'configuration-set/sealpost'].map((each) => `arn:aws:ses:eu-west-1:*:${each}`);
  const advice = await assertCommand('npx sealpost check', 1, /stopped at "sent".*policy is too narrow/s);
  assert.equal(suggestedCommand(advice, 'Statement'), policy);

  ses.resources = JSON.parse(policy).Statement[0].Resource;
  await assertCommand(`${suggestedCommand(advice, 'lift-pause')} --yes`, 0);
  await assertCommand('npx sealpost check', 1, /^sent +ses took it/m, /stopped at "delivered"/);
});

test('a staging whose app got its environment only later is refused until it has its events', async (context) => {
  const project = await newProject(context, { init: false });
  const { assertCommand, home } = project;
  writeFileSync(
    join(home, 'cloudflare.config.ts'),
    "export default ({ isPreview, mode }) => ({ worker: { name: 'shop', entrypoint: './index.js', env: {} } });",
  );
  writeFileSync(join(home, 'index.js'), 'export default {};\n');
  await assertCommand(`npx sealpost init --in-app --from '${MAIL_FROM}' && npx sealpost init --env staging`, 0);
  await assertCommand(
    `sed -i.old "s/name: 'shop'/name: mode === 'staging' ? 'trial' : 'shop'/" cloudflare.config.ts`,
    0,
  );

  const deploy = 'RESEND_API_KEY=re_key npx sealpost deploy';
  const unheard = /The app trial would get no events.*`npx sealpost init --env staging`/;
  await assertCommand(`${deploy} staging --dry-run`, 1, /sends through shop-mail, .* binds that mode/, unheard);
  await assertCommand(`${deploy} --dry-run`, 0, /^warning +the mode staging .* sends through shop-mail,/m);
  const responses = { health: { status: 'ok', troubles: [], schemaVersion: 1 }, intents: { intents: [{ id: 'a' }] } };
  const url = await startJsonServer(context, ({ method, url: path }) => [
    method === 'POST' ? 202 : 200,
    responses[path.split('/').at(-1)] ?? { status: 'sent', claimCount: 1, delivery: 'delivered' },
  ]);
  await assertCommand(`sed -i.old "s|https://change-me-staging.invalid|${url}|" mail/wrangler.toml`, 0);
  const check = 'SEALPOST_PRODUCER_TOKEN=a SEALPOST_OPERATOR_TOKEN=b npx sealpost check staging';
  await assertCommand(check, 1, /stopped at "app"/, unheard);
  await assertCommand('mv mail/wrangler.toml.old mail/wrangler.toml', 0);

  await assertCommand(
    'npx sealpost init --env staging',
    0,
    /SEALPOST in mode staging/,
    /APP_EVENTS in env\.staging to trial/,
  );
  await assertCommand('npx sealpost init --env staging', 0, /Nothing was changed/);
  await assertCommand(`${deploy} staging --dry-run`, 0, /with APP_EVENTS, once trial is deployed/);
  assert.doesNotMatch(await assertCommand(`${deploy} --dry-run`, 0), /the mode staging/);
});
