// Tests `deploy` and `check` with senders at several domains, and with a domain that is not ready to send yet.
// deploy.test.mjs explains the helpers.
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { serve } from '../../npm/local/serve.ts';
import { MAIL_FROM, STAGING_VARS, stepsLeft } from './deployed.mjs';
import { newProject, suggestedCommand } from './project.mjs';

const INIT = `--database cloudflare --provider cloudflare --from '${MAIL_FROM}'`;

function addFamily(project, name, from) {
  // A process keeps the first families that it has read.
  project.usesPool = false;
  appendFileSync(join(project.home, 'families.toml'), `\n[family.${name}]\nkey = ["id"]\nfrom = "${from}"\n`);
}

const subscribed = ({ subscriptions }) =>
  subscriptions.map(({ source, destination }) => `${source.domain} ${destination.queue_id}`);

test("an existing deployment gets the events of a family's own domain, and keeps them", async (context) => {
  const sendingDomains = ['acme.example', 'billing.example'];
  const project = await newProject(context, { init: INIT, zones: sendingDomains, sendingDomains });
  const { account, assertCommand, home } = project;
  const edge = await project.startEdge('sealpost');
  project.usesPool = false;
  await assertCommand('npx sealpost deploy', 0);
  const familiesBefore = readFileSync(join(home, 'families.toml'));
  addFamily(project, 'invoice', 'Billing <mail@Billing.example>');
  addFamily(project, 'reminder', 'remind@billing.example');
  addFamily(project, 'partner', 'mail@elsewhere.example');
  addFamily(project, 'digest', 'mail@digest.example');
  project.setVars({ PROVIDER: 'cloudflare, digest:smtp' });
  const deploy = 'SMTP_URL=smtps://a:b@smtp.acme.example:465 npx sealpost deploy';
  const output = await assertCommand(deploy, 0, /^events +those of billing\.example come through/m);
  // The account lacks the zone of one domain, and another is not Cloudflare's to send for.
  assert.match(suggestedCommand(output, 'subscription create'), /--domain elsewhere\.example /);
  assert.doesNotMatch(output, /digest\.example/);
  const expected = sendingDomains.map((domain) => `${domain} id-sealpost-email-events`);
  assert.deepEqual(subscribed(account), expected);

  let eventSent;
  const checked = await project.sh('npx sealpost check --family invoice --to ada@example.org', (outputSoFar) => {
    const [, messageId] = /took it as (.*_billing\.example)\n/i.exec(outputSoFar) ?? [];
    if (messageId) eventSent ??= edge.tellDelivered(messageId, 'ada@example.org');
  });
  await eventSent;
  assert.equal(checked.code, 0, checked.output);

  // Bounces of a removed sender's last mails must still arrive.
  writeFileSync(join(home, 'families.toml'), familiesBefore);
  project.setVars({ PROVIDER: 'cloudflare' });
  const later = await assertCommand('npx sealpost deploy', 0);
  assert.doesNotMatch(later, /^events/m);
  assert.deepEqual(stepsLeft(later), ['Alarms reach nobody', 'Take a backup,']);
  assert.deepEqual(subscribed(account), expected);
});

test("staging leaves the events of a family's own domain to production, and has nothing to do about it", async (context) => {
  const sendingDomains = ['acme.example', 'billing.acme.example', 'staging.acme.example'];
  const project = await newProject(context, { init: `${INIT} --env staging`, zones: ['acme.example'], sendingDomains });
  await project.startEdge('sealpost-staging');
  project.setVars({ MAIL_FROM: 'mail@staging.acme.example' }, STAGING_VARS);
  addFamily(project, 'invoice', 'mail@billing.acme.example');
  const note = /^events +those of billing\.acme\.example are production's, so staging gets none$/m;
  const output = await project.assertCommand('npx sealpost deploy staging', 0, note);
  assert.doesNotMatch(output.split('Left to do')[1], /billing|events|wrangler (email|queues)/);
  assert.deepEqual(subscribed(project.account), ['staging.acme.example id-sealpost-staging-email-events']);
});

test("SES's policy allows each configured sender", async (context) => {
  const project = await newProject(context, { init: `--database cloudflare --provider ses --from '${MAIL_FROM}'` });
  await project.startEdge('sealpost');
  project.setVars({ SES_REGION: 'eu-west-1' });
  addFamily(project, 'invoice', 'mail@billing.example');
  const output = await project.assertCommand(
    'SEALPOST_AWS_ACCESS_KEY_ID=AKIA SEALPOST_AWS_SECRET_ACCESS_KEY=a npx sealpost deploy',
    0,
  );
  assert.deepEqual(JSON.parse(suggestedCommand(output, 'Statement')).Statement[0].Condition, {
    StringLike: { 'ses:FromAddress': ['*@acme.example', '*@billing.example'] },
  });
});

// A fake Worker counts lifts in place of time. With `--wait 0`, no verdict depends on the clock.
test('check waits for a new domain beyond --wait, but not for ever, and lifts no other pause', async (context) => {
  const project = await newProject(context, { init: INIT });
  addFamily(project, 'invoice', 'mail@billing.example');
  const notReady = { scope: '*', state: 'in_force', reason: 'sending_not_ready', until: '2999-01-01T00:00:00Z' };
  let worker;
  const { url, close } = await serve('127.0.0.1:0', async ({ url: path }, response) => {
    if (path === '/v1/pauses/*/lift') worker.lifts += 1;
    const held = { status: 'retry', cause: 'paused' };
    const state = worker.lifts < worker.readyAfter ? held : { status: 'sent', delivery: worker.delivery };
    const body = {
      '/health': { status: 'ok', troubles: [], schemaVersion: 1 },
      '/v1/intents': { intents: [{ id: 'a' }] },
      '/v1/intents/a': { id: 'a', claimCount: 1, ...state },
      '/v1/explain/a': { pausedFor: '*', pauseReason: worker.pauses[0].reason },
      '/v1/pauses': { items: worker.pauses },
    }[path];
    response.writeHead(path === '/v1/intents' ? 202 : 200).end(JSON.stringify(body ?? {}));
  });
  context.after(close);
  project.setVars({ PUBLIC_URL: url });
  const liftsOfCheck = async (settings, ...expected) => {
    worker = { lifts: 0, readyAfter: Number.POSITIVE_INFINITY, pauses: [notReady], ...settings };
    const check = 'npx sealpost check --wait 0 --family invoice --to ada@example.org';
    await project.assertCommand(`SEALPOST_PRODUCER_TOKEN=a SEALPOST_OPERATOR_TOKEN=b ${check}`, ...expected);
    return worker.lifts;
  };
  assert.equal(await liftsOfCheck({ readyAfter: 9, delivery: 'delivered' }, 0, /120 s of 300 s.*\nsent /), 9);
  assert.equal(await liftsOfCheck({}, 1, /285 s of 300 s.*stopped at "sent".*sending_not_ready.*lift-pause/s), 20);
  assert.equal(await liftsOfCheck({ pauses: [notReady, { scope: 'notice', reason: 'restored' }] }, 1), 0);
  assert.equal(await liftsOfCheck({ pauses: [{ ...notReady, reason: 'operator' }] }, 1, /^consumed .*\n\nerror/m), 0);
  // Without an event, the advice is about the domain of the family's sender.
  await liftsOfCheck({ readyAfter: 0 }, 1, /events of billing\.example are not subscribed.*sealpost deploy/);
});
