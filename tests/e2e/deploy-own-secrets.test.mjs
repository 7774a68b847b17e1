// Tests that `sealpost deploy` gives no environment a secret of another, and no key the token of another key.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connectResend } from '../../npm/deploy/resend.ts';
import { resendEndpoint, takenSteps } from '../../npm/deploy/resend-webhooks.ts';
import { SecretPlan } from '../../npm/deploy/secret-plan.ts';
import { FULL_KEY, newWebhook, startResendAccount } from '../package/provider-accounts.ts';
import { deployedWith, newMachine, PASSED_SECRETS, planOf, World } from './deploy-world.mjs';

const COPIED = {
  KEY_SECRETS: 'k1:a2V5',
  RECIPIENT_SECRET: 'cmVjaXBpZW50',
  WEBHOOK_SECRETS: 'whsec_cmVzZW5k',
  APP_WEBHOOK_SECRETS: 'whsec_YXBw',
  SEALPOST_PRODUCER_TOKEN: 'p'.repeat(32),
  SEALPOST_OPERATOR_TOKEN: 'o'.repeat(32),
};
const FILE = {
  ...COPIED,
  ...PASSED_SECRETS,
  keySecrets: COPIED.KEY_SECRETS,
  recipientSecret: COPIED.RECIPIENT_SECRET,
  producerToken: COPIED.SEALPOST_PRODUCER_TOKEN,
  operatorToken: COPIED.SEALPOST_OPERATOR_TOKEN,
};

/** Plans a first deployment on a machine that has saved `FILE` for another environment. */
const uploadWith = (shell, more = {}) =>
  planOf({
    ...new World().facts(newMachine({ ...PASSED_SECRETS, CI: 'true', ...shell })),
    othersFiles: [{ owner: { name: 'other', title: 'other' }, file: FILE }],
    ...more,
  }).secrets.upload;

test("another environment's secret is refused, also within a list, and its provider's key is not", () => {
  for (const [name, value] of [...Object.entries(COPIED), ['KEY_SECRETS', 'k1:bmV3, old:a2V5']])
    assert.throws(() => uploadWith({ [name]: value }), new RegExp(`secrets of other.*Unset ${name},`, 's'));
  assert.throws(() => uploadWith(COPIED), new RegExp(`Unset ${Object.keys(COPIED).join(', ')},.*--await-backup`));
  assert.throws(() => uploadWith({}, { saved: FILE }), /remove the file that is a copy/);
  assert.equal(uploadWith({ KEY_SECRETS: 'k1:bmV3' }).RESEND_API_KEY, FILE.RESEND_API_KEY);
});

test('a restore gets the secrets of its backup, and an environment those that it was deployed with', () => {
  const { KEY_SECRETS, RECIPIENT_SECRET } = COPIED;
  const restoring = { abandonFlag: 'await-backup' };
  assert.equal(uploadWith({ KEY_SECRETS, RECIPIENT_SECRET }, restoring).KEY_SECRETS, KEY_SECRETS);
  assert.throws(() => uploadWith(COPIED, restoring), /Unset WEBHOOK_SECRETS,/);
  const again = { abandonFlag: 'leave-mails', saved: { ...FILE, workerUrl: 'https://mail.acme.example' } };
  assert.equal(uploadWith(COPIED, again).WEBHOOK_SECRETS, COPIED.WEBHOOK_SECRETS);
});

test("a new key of AWS ends the Worker's session token in the same upload", () => {
  const saved = { AWS_ACCESS_KEY_ID: 'old', AWS_SECRET_ACCESS_KEY: 'old', AWS_SESSION_TOKEN: 'old' };
  const key = (value) => ({ SEALPOST_AWS_ACCESS_KEY_ID: value, SEALPOST_AWS_SECRET_ACCESS_KEY: value });
  for (const [shell, expected] of [
    [key('new'), [' ', undefined, ['AWS_SESSION_TOKEN']]],
    [{ ...key('new'), SEALPOST_AWS_SESSION_TOKEN: 'new' }, ['new', 'new', []]],
    [key('old'), ['old', 'old', []]],
    [{}, [undefined, 'old', []]],
  ]) {
    const facts = { ...deployedWith({}), secretNames: Object.keys(saved), saved, shell };
    const { upload, nextFile, obsolete } = new SecretPlan(facts, { providerOf: { notice: 'ses' }, fallback: null });
    assert.deepEqual([upload.AWS_SESSION_TOKEN, nextFile.AWS_SESSION_TOKEN, obsolete], expected);
  }
});

const urlOf = (title) => `https://${title}.example`;
const environmentOf = (title, servesUsers, others = [], providerUrl = '') => ({
  title,
  servesUsers,
  isProduction: title === 'production',
  deployCommand: 'deploy',
  others: () => others,
  variable: (name) => (name === 'PUBLIC_URL' ? urlOf(title) : providerUrl),
});
const STAGING = environmentOf('staging', false);

test("production gets a signing secret that staging never had, also if it finds staging's pointed at it, or gone", async (context) => {
  for (const leadsTo of ['staging', 'production', undefined]) {
    const old = newWebhook({ endpoint: resendEndpoint(urlOf(leadsTo)) });
    const account = await startResendAccount(context, leadsTo ? [old] : []);
    const secrets = { upload: {}, nextFile: { RESEND_API_KEY: FULL_KEY }, has: () => false };
    await connectResend({
      environment: environmentOf('production', true, [STAGING], account.url),
      othersFiles: [{ owner: STAGING, file: { WEBHOOK_SECRETS: old.signing_secret } }],
      url: urlOf('production'),
      secrets,
    });
    assert.deepEqual(
      account.webhooks.map(({ endpoint, signing_secret }) => [endpoint, signing_secret]),
      [[resendEndpoint(urlOf('production')), secrets.upload.WEBHOOK_SECRETS]],
    );
    assert.notEqual(secrets.upload.WEBHOOK_SECRETS, old.signing_secret);
  }
});

test("a staging with production's address neither takes nor replaces its webhook", async (context) => {
  const theirs = newWebhook({ endpoint: resendEndpoint(urlOf('production')) });
  const account = await startResendAccount(context, [{ ...theirs }]);
  const production = environmentOf('production', true);
  const deploying = {
    environment: environmentOf('staging', false, [production], account.url),
    othersFiles: [{ owner: production, file: { WEBHOOK_SECRETS: theirs.signing_secret } }],
    url: urlOf('production'),
    secrets: { upload: {}, nextFile: { RESEND_API_KEY: FULL_KEY }, has: () => false },
  };
  await connectResend(deploying);
  assert.deepEqual([account.webhooks, deploying.secrets.upload], [[theirs], {}]);
  assert.match(deploying.webhookRefusal, /is left to production/);
});

test("nobody is told to change the address of another environment's webhook", () => {
  const production = environmentOf('production', true, [STAGING]);
  const advice = (environment, holder) =>
    takenSteps(environment, urlOf(environment.title), [{ endpoint: resendEndpoint(urlOf(holder)) }], '');
  for (const servesUsers of [false, true])
    for (const others of [[production], []])
      assert.match(advice(environmentOf('demo', servesUsers, others), 'production'), /- Give demo the key of another/);
  assert.match(advice(production, 'staging'), /- Run `deploy`, which replaces the webhook of staging/);
});
