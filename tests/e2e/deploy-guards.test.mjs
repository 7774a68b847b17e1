// Tests what `sealpost deploy` requires before it uploads: that an environment says whom it mails, that a new Worker has
// somebody for its alarms, and that an AWS key was meant for Sealpost. deploy-world.mjs makes the facts.
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { test } from 'node:test';
import { requireAlarmUrl } from '../../npm/deploy/alarms.ts';
import { deployedFilePath, readDeployedFile, writeDeployedFile } from '../../npm/deploy/deployed-file.ts';
import { Environment } from '../../npm/deploy/environment.ts';
import { checkRecipients } from '../../npm/deploy/recipients.ts';
import { SecretPlan } from '../../npm/deploy/secret-plan.ts';
import { checkSecretNames, checkWiring } from '../../npm/deploy/settings.ts';
import { STEPS } from '../../npm/deploy/steps.ts';
import { deployedWith, newMachine, PASSED_SECRETS, planOf, World } from './deploy-world.mjs';

const CHAT = 'https://chat.example/hook';
const THREE_WAYS = /ALLOWED_RECIPIENTS = "qa@.*\n +REDIRECT_TO = .*\n +ALLOWED_RECIPIENTS = "\*"/;

const firstFacts = (shell = {}, vars = {}) =>
  new World().facts({ ...newMachine({ ...PASSED_SECRETS, ...shell }), vars });

/** The facts for one table of wrangler.toml. `top-level` is the file's top beside an `[env.production]`. */
function factsOf(table, vars) {
  const facts = firstFacts({}, vars);
  Object.assign(facts.environment, table === 'top-level' ? { isBesideProduction: true } : { name: table });
  return facts;
}

test('an environment that is not named as production must say whom it mails', () => {
  for (const [table, vars] of [
    ['staging', { ENVIRONMENT: 'staging' }],
    ['staging', { ENVIRONMENT: 'staging', REDIRECT_TO: ' ' }],
    ['top-level', { ENVIRONMENT: 'development' }],
    ['main', { ENVIRONMENT: 'main' }],
    ['', { ENVIRONMENT: 'acme' }],
    // These variables were copied from production's.
    ['top-level', { ENVIRONMENT: 'production' }],
    ['staging', { ENVIRONMENT: 'production' }],
  ])
    assert.throws(() => checkRecipients(factsOf(table, vars)), THREE_WAYS, `${table} ${vars.ENVIRONMENT}`);
  // The Worker would take itself for production, and mark the outbox tables that it sweeps.
  assert.throws(
    () => checkRecipients(factsOf('staging', { ENVIRONMENT: 'production', REDIRECT_TO: 'qa@a.example' })),
    /change that to "staging"\. Nothing was uploaded\.$/,
  );
  assert.throws(() => checkRecipients(factsOf('', { ENVIRONMENT: 'prodution' })), /correct a misspelt name/);
  for (const [table, vars] of [
    ['', { ENVIRONMENT: 'production' }],
    ['prod', { ENVIRONMENT: 'prod' }],
    ['main', { ENVIRONMENT: 'main', ALLOWED_RECIPIENTS: '*' }],
    ['main', { ENVIRONMENT: 'production', ALLOWED_RECIPIENTS: '*' }],
    ['staging', { ENVIRONMENT: 'staging', ALLOWED_RECIPIENTS: '' }],
    ['staging', { ENVIRONMENT: 'staging', REDIRECT_TO: 'qa@a.example' }],
  ])
    checkRecipients(factsOf(table, vars));
});

test('a restriction counts if the Worker keeps it as a secret or by keep_vars, and not if the upload removes it', () => {
  checkRecipients({ ...factsOf('staging', { ENVIRONMENT: 'staging' }), secretNames: ['REDIRECT_TO'] });
  const facts = deployedWith({ ENVIRONMENT: 'qa', ALLOWED_RECIPIENTS: '@a.example' }, { ENVIRONMENT: 'qa' });
  assert.throws(() => checkRecipients(facts), THREE_WAYS);
  facts.environment.config.keep_vars = true;
  checkRecipients(facts);
});

test('a secret that misspells a setting is refused while the Worker lacks that setting', () => {
  const { environment } = firstFacts();
  assert.throws(
    () => checkSecretNames(environment, ['WEBHOOK_SECRET']),
    /Did you mean WEBHOOK_SECRETS\?.*secret delete WEBHOOK_SECRET$/s,
  );
  checkSecretNames(environment, ['WEBHOOK_SECRET', 'WEBHOOK_SECRETS', 'SENTRY_DSN']);
});

test('a new Worker needs ALARM_URL or the word none, which never replaces an address', () => {
  const uploaded = (facts) => {
    const { secrets } = planOf(facts);
    requireAlarmUrl(facts, secrets);
    return secrets.upload.ALARM_URL;
  };
  assert.throws(() => uploaded(firstFacts()), /ALARM_URL is missing.*the word none/);
  // The secrets of a run that has failed are not saved.
  assert.throws(() => uploaded(firstFacts()), /\n {2}.*RESEND_API_KEY=… .*ALARM_URL='https:\/\/…' /);
  assert.throws(() => uploaded(firstFacts({ CI: 'true' })), /ALARM_URL is missing/);
  assert.throws(() => uploaded(firstFacts({}, { ALARM_URL: '' })), /ALARM_URL is empty/);
  assert.equal(uploaded(firstFacts({ ALARM_URL: CHAT })), CHAT);
  assert.equal(uploaded({ ...firstFacts(), saved: { ALARM_URL: CHAT } }), CHAT);
  for (const facts of [firstFacts({ ALARM_URL: 'none' }), firstFacts({}, { ALARM_URL: 'none' }), deployedWith({})])
    assert.equal(uploaded(facts), undefined);

  const world = new World();
  const machine = newMachine({ ...PASSED_SECRETS, ALARM_URL: CHAT });
  world.deploy(machine);
  const { warnings } = world.deploy({ ...machine, shell: { ALARM_URL: 'none' } });
  assert.equal(world.deployed.secrets.ALARM_URL, CHAT);
  assert.match(warnings.join(), /keeps its ALARM_URL.*secret delete ALARM_URL/);
});

test("AWS's own variables never reach the Worker or this machine's file", () => {
  const own = { AWS_ACCESS_KEY_ID: 'own', AWS_SECRET_ACCESS_KEY: 'own', AWS_SESSION_TOKEN: 'own' };
  const meant = { SEALPOST_AWS_ACCESS_KEY_ID: 'id', SEALPOST_AWS_SECRET_ACCESS_KEY: 'secret' };
  const planWith = (facts) => new SecretPlan(facts, { providerOf: { notice: 'ses' }, fallback: null });
  const keysIn = (secrets) => Object.keys(own).map((name) => secrets[name]);
  for (const CI of [undefined, 'true']) {
    assert.throws(() => planWith(firstFacts({ ...own, CI })), /SEALPOST_AWS_ACCESS_KEY_ID is missing/);
    const first = planWith(firstFacts({ ...own, ...meant, CI }));
    assert.deepEqual([first.upload, first.nextFile].map(keysIn), Array(2).fill(['id', 'secret', undefined]));
    assert.deepEqual([first.origins.AWS_ACCESS_KEY_ID, first.warnings], ['shell', []]);

    const secretNames = ['AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY'];
    const half = { ...deployedWith({}), secretNames, shell: { SEALPOST_AWS_ACCESS_KEY_ID: 'new', CI } };
    assert.throws(() => planWith(half), /SEALPOST_AWS_SECRET_ACCESS_KEY is missing/);
    const later = planWith({ ...deployedWith({}), secretNames, shell: { ...own, CI } });
    assert.deepEqual([later.upload, later.nextFile].flatMap(keysIn), Array(6).fill(undefined));
    assert.match(later.warnings.join(), /does not get this shell's AWS_ACCESS_KEY_ID.*pass SEALPOST_AWS_ACCESS_KEY_ID/);
  }
});

test('a deployment does not overwrite the secrets that another has saved since its plan', async (context) => {
  const facts = firstFacts();
  facts.environment.name = `rival-${process.pid}`;
  context.after(() => rmSync(deployedFilePath(facts.environment)));
  const deploying = { ...facts, ...planOf(facts), settings: {} };
  const saved = { keySecrets: 'k1:only-copy' };
  writeDeployedFile(facts.environment, saved);
  await assert.rejects(STEPS.secrets(deploying), /has changed since the plan was made/);
  assert.deepEqual(readDeployedFile(facts.environment), saved);
  await STEPS.secrets({ ...deploying, saved });
});

test('public forms are deployed only with their limiter, and a project without them needs none', () => {
  const check = (name, origins, config) => {
    const environment = new Environment(name);
    Object.assign(environment.config, config).vars.FORM_ORIGINS = origins;
    checkWiring(environment, { publicUrl: 'https://mail.example.com' });
  };
  const site = 'https://www.example.com';
  check('', undefined, { ratelimits: [] });
  check('', site, {});
  check('', site, { ratelimits: [], unsafe: { bindings: [{ name: 'FORM_LIMITER', type: 'ratelimit' }] } });
  assert.throws(() => check('', site, { ratelimits: [] }), /\n\[\[ratelimits]]\nname = "FORM_LIMITER"\n/);
  assert.throws(
    () => check('staging', site, { ratelimits: [{ name: 'OTHER' }] }),
    /\n\[\[env\.staging\.ratelimits]]\nname = "FORM_LIMITER"\nnamespace_id = "1002"/,
  );
});
