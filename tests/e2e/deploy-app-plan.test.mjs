// Tests how `deploy` orders the uploads of Sealpost and an app, `shop`. The app sends mail through a service binding to
// Sealpost, and Sealpost reports events through a binding to the app's handler.
//
// Cloudflare refuses a binding to a Worker that does not exist. So a first deployment uploads Sealpost without its
// binding, runs the app's deploy script, and uploads Sealpost again. The tests write that as 'unbound run bound'.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Api } from '../../npm/deploy/api.ts';
import { API_TOKEN, startAccount } from '../package/cloudflare-api.mjs';
import { newMachine, planOf, World } from './deploy-world.mjs';

/** Sealpost's binding to the app's event handler. */
const EVENTS_BINDING = { binding: 'APP_EVENTS', service: 'shop', entrypoint: 'MailEvents' };
/** The app's binding to Sealpost. */
const SEALPOST_BINDING = {
  binding: 'SEALPOST',
  service: 'sealpost',
  entrypoint: 'SealpostBinding',
  props: { app: 'shop' },
};
const SCRIPTS = { build: 'react-router build', deploy: 'npm run build && wrangler deploy' };
/** The app at Cloudflare, once it is fully deployed. */
const DEPLOYED_APP = { bindings: [SEALPOST_BINDING], entrypoints: ['MailEvents'] };

/** The app's production environment, which a deployment of staging must leave alone. */
const PRODUCTION = { env: '', name: 'live-shop', services: [{ ...SEALPOST_BINDING, service: 'live-sealpost' }] };
const STAGING = { env: 'staging', others: [PRODUCTION] };

/**
 * Plans a first deployment in `World`, an in-memory Cloudflare. The plan's `pendingApp` describes the app's own pending
 * deployment.
 *
 * Options for the app's folder:
 * - `config`, `others` and `scripts`: its wrangler configuration, its other environments, and its npm scripts.
 * - `hasCloudflarePlugin`: whether it builds with Cloudflare's Vite plugin.
 * - `hasReadableApp`: false if the folder is missing or unreadable. `localFault` then has the error.
 *
 * Options for the Sealpost that is to be deployed:
 * - `events` and `vars`: its service bindings and variables.
 * - `env` and `shell`: the environment to deploy (empty for production), and the shell's variables.
 * - `productionWorkers`: the Workers that receive production's events.
 *
 * Options for what already runs at Cloudflare:
 * - `shop`: the app, or null if it is not deployed.
 * - `deployedBinding` and `deployedVars`: Sealpost's `APP_EVENTS` binding and its variables.
 */
function plan({
  env = '',
  config,
  others = [],
  scripts,
  shop = null,
  events = [EVENTS_BINDING],
  vars,
  shell,
  deployedBinding,
  deployedVars,
  hasCloudflarePlugin = true,
  hasReadableApp = true,
  localFault,
  productionWorkers = [],
} = {}) {
  const world = new World();
  const machine = { ...newMachine({ RESEND_API_KEY: 're_key' }), vars: { BINDING_APPS: 'shop', ...deployedVars } };
  if (deployedBinding) {
    world.deploy(machine);
    world.publish([...world.deployed.bindings, { name: 'APP_EVENTS', ...deployedBinding }]);
  }
  const facts = world.facts({
    ...machine,
    shell: { ...machine.shell, ...shell },
    vars: vars ?? machine.vars,
    config: { services: events },
  });
  facts.environment.name = env;
  const configs = [...others, { env, name: 'shop', main: 'app.ts', services: [SEALPOST_BINDING], ...config }];
  const local = {
    folder: '',
    file: 'wrangler.jsonc',
    configs,
    hasCloudflarePlugin,
    scripts: { ...SCRIPTS, ...scripts },
  };
  return planOf({
    ...facts,
    app: { local: hasReadableApp ? local : undefined, localFault, workers: { shop }, productionWorkers },
  });
}

// The two forms of a deployed `APP_EVENTS`: a placeholder while the app does not exist, and the real binding.
const PLACEHOLDER_BINDING = { type: 'plain_text', text: 'waits for shop' };
const REAL_BINDING = { type: 'service', service: 'shop' };

/**
 * Summarises a plan with one word for each step:
 * - `bound`, `unbound`: upload Sealpost with all its bindings, or without the one to the app.
 * - `run`, `ask`, `say`: run the app's deploy script, ask before running it, or tell the user to deploy the app.
 * - `retry`: deliver the events that failed while the binding was missing.
 */
function stepSummary(options) {
  const { steps, deferred, pendingApp } = plan(options);
  const labels = {
    upload: deferred.length > 0 ? 'unbound' : 'bound',
    app: pendingApp?.how,
    bind: 'bound',
    retry: 'retry',
  };
  return steps.flatMap(([step]) => labels[step] ?? []).join(' ');
}

test('a first deployment resumes where it was interrupted, and a later one keeps the binding', () => {
  assert.equal(stepSummary(), 'unbound run bound');
  assert.equal(stepSummary({ deployedBinding: PLACEHOLDER_BINDING }), 'unbound run bound retry');
  assert.equal(stepSummary({ deployedBinding: PLACEHOLDER_BINDING, shop: DEPLOYED_APP }), 'bound retry');
  assert.equal(stepSummary({ deployedBinding: REAL_BINDING, shop: DEPLOYED_APP }), 'bound');
  assert.equal(stepSummary({ events: [] }), 'bound run');
  assert.equal(stepSummary({ hasReadableApp: false }), 'unbound bound');
  assert.equal(stepSummary(STAGING), 'unbound run bound');
  assert.equal(plan(STAGING).pendingApp.env, 'staging');
});

test('an app that may be live is never replaced without asking', () => {
  assert.equal(stepSummary({ shop: { ...DEPLOYED_APP, entrypoints: [] } }), 'unbound ask bound');
  assert.equal(
    stepSummary({ shop: { ...DEPLOYED_APP, bindings: [{ ...SEALPOST_BINDING, props: { app: 'former' } }] } }),
    'bound ask',
  );
  assert.equal(
    plan({ shop: { bindings: [], entrypoints: [] } }).pendingApp.why,
    'is deployed without this binding SEALPOST and MailEvents',
  );
  // Even a new Worker can replace a live site, by taking over its routes.
  assert.equal(stepSummary({ ...STAGING, config: { routes: ['shop.example/*'] } }), 'unbound ask bound');
  // The app has only a production environment, so deploying staging leaves it to the user.
  assert.equal(stepSummary({ env: 'staging', config: { env: '' } }), 'unbound say bound');
  // In Cloudflare's CI, wrangler would upload the app in Sealpost's place.
  assert.equal(
    stepSummary({ deployedBinding: PLACEHOLDER_BINDING, shell: { WORKERS_CI: '1' } }),
    'unbound say bound retry',
  );
  // Without the plugin, an older wrangler ignores the chosen environment, and would replace production.
  assert.equal(stepSummary({ ...STAGING, hasCloudflarePlugin: false }), 'unbound say bound');
});

test('a deployed binding is never given up for a missing export', () => {
  const shop = { ...DEPLOYED_APP, entrypoints: ['Former'] };
  const boundTo = (entrypoint) => ({ shop, deployedBinding: { ...REAL_BINDING, entrypoint } });
  assert.equal(stepSummary(boundTo('MailEvents')), 'bound ask');
  assert.throws(() => plan(boundTo('Former')), /is deployed without MailEvents, and the deployed binding/);
  assert.equal(stepSummary({ shop: { ...DEPLOYED_APP, entrypoints: undefined } }), 'bound');
});

test('Previews that send through production are reported, and those on staging are not', () => {
  const config = { previews: { services: [SEALPOST_BINDING] } };
  assert.match(plan({ config }).warnings.join(), /Previews of wrangler\.jsonc send through sealpost/);
  assert.doesNotMatch(plan({ ...STAGING, config }).warnings.join(), /Previews/);
});

test("an app's top level is deployed unasked only if nothing else can be its production", () => {
  const beside = (env) => plan({ others: [{ env, name: `shop-${env}` }] });
  for (const env of ['production', 'prod', 'Live']) {
    assert.equal(beside(env).pendingApp.how, 'say');
    assert.match(beside(env).warnings.join(), new RegExp(`production seems to be env.${env}`));
  }
  assert.equal(beside('release').pendingApp.how, 'ask');
  assert.equal(plan({ scripts: { 'deploy:prod': 'wrangler deploy -c prod.toml' } }).pendingApp.how, 'ask');
  assert.equal(plan({ env: 'production', others: [{ env: '', name: 'shop-local' }] }).pendingApp.how, 'run');
});

test('an app with cloudflare.config.ts is deployed only by the script that was found for its mode', () => {
  const withScript = (script) => ({ ...STAGING, hasCloudflarePlugin: false, config: { cf: { script } } });
  assert.match(plan(withScript('npm run deploy:staging')).steps.join(), /app,run `npm run deploy:staging`/);
  assert.equal(stepSummary(withScript(undefined)), 'unbound say bound');
});

test('a script is neither run nor offered unless it builds, deploys and does nothing else', () => {
  for (const scripts of [
    { deploy: 'vite build && wrangler deploy --name live' },
    { predeploy: 'npx sealpost deploy' },
    { deploy: 'opennextjs-cloudflare deploy' },
    { deploy: 'wrangler deploy', postdeploy: 'vite build' },
    { build: 'tsc' },
    { deploy: undefined },
    { deploy: 'wrangler deploy --env=""' },
    { build: 'CLOUDFLARE_ENV=production vite build' },
    { prebuild: 'wrangler d1 migrations apply live --remote' },
    { deploy: 'vite build; ./ship.sh' },
    { build: 'npm run deploy' },
    // This uploads the last build, which may be production's.
    { deploy: 'wrangler deploy' },
  ]) {
    for (const app of [{}, STAGING, { shop: { bindings: [] } }])
      assert.equal(plan({ ...app, scripts }).pendingApp.how, 'say', JSON.stringify(scripts));
  }
});

test('an app without a handler is found by its binding, and a Pages project is not taken for a missing Worker', () => {
  assert.equal(
    plan({ events: [], others: [{ env: '', name: 'dev' }], config: { env: 'live' } }).pendingApp.env,
    'live',
  );
  const config = { pages_build_output_dir: 'dist' };
  assert.equal(stepSummary({ config, events: [] }), 'bound');
  assert.match(plan({ config, events: [] }).warnings.join(), /Pages project.*deploy it after Sealpost/);
  assert.throws(() => plan({ config }), /Pages project, which no Worker can bind/);
  const withoutMain = { config: { main: undefined }, events: [], hasCloudflarePlugin: false };
  assert.equal(stepSummary(withoutMain), 'bound');
  assert.match(plan(withoutMain).warnings.join(), /If it is a Pages project.*token add/);
  assert.equal(stepSummary({ ...withoutMain, shop: { bindings: [] } }), 'bound ask');
});

test('bindings that do not agree are refused', () => {
  const withChangedBinding = (change) => ({ config: { services: [{ ...SEALPOST_BINDING, ...change }] } });
  for (const [options, refusal] of [
    [withChangedBinding({ service: 'other' }), /sends through other/],
    [withChangedBinding({ props: undefined }), /needs "props": \{ "app": "shop" \}/],
    [withChangedBinding({ props: { app: 'Shop' } }), /sends as "Shop", which BINDING_APPS/],
    [{ vars: {}, events: [] }, /sends as "shop", which BINDING_APPS/],
    [{ config: { account_id: 'other' } }, /another account_id/],
    [{ deployedBinding: REAL_BINDING }, /the deployed binding to shop would be removed/],
    [{ ...STAGING, events: [{ ...EVENTS_BINDING, service: 'live-shop' }] }, /live-shop .* sends through live-sealpost/],
    [{ ...STAGING, hasReadableApp: false, productionWorkers: ['shop'] }, /gets the events of production/],
  ])
    assert.throws(() => plan(options), refusal);
});

/**
 * Once `BINDING_APPS` lists a second app, the handler of `shop` needs the name `APP_EVENTS_SHOP`. The fix depends on
 * whether the app is isolated, that is, restricted to its own mails (`mails=own`). That rule may be stored with a
 * token, so the refusal must describe both fixes.
 */
const LOSES_HANDLER =
  /APP_EVENTS would no longer be the handler of shop.*rename that binding to APP_EVENTS_SHOP if shop has mails=own.*Otherwise keep it, and add a copy of it named APP_EVENTS_SHOP/s;

test('a second app is refused while the first would lose its handler, and accepted with a copy of the binding', () => {
  const twoApps = {
    deployedBinding: REAL_BINDING,
    shop: DEPLOYED_APP,
    vars: { BINDING_APPS: 'shop, blog', PRODUCER_RULES: 'blog: mails=own' },
  };
  assert.throws(() => plan(twoApps), LOSES_HANDLER);
  assert.equal(
    stepSummary({ ...twoApps, events: [EVENTS_BINDING, { ...EVENTS_BINDING, binding: 'APP_EVENTS_SHOP' }] }),
    'bound',
  );
});

test('an isolated app gets the same refusal, and is accepted with the binding renamed; a removed app must lose its binding', () => {
  const isolatedApp = {
    deployedBinding: REAL_BINDING,
    shop: DEPLOYED_APP,
    hasReadableApp: false,
    deployedVars: { PRODUCER_RULES: 'shop: mails=own' },
  };
  const vars = { PRODUCER_RULES: 'shop: mails=own; blog: mails=own', BINDING_APPS: 'shop, blog' };
  assert.throws(() => plan({ ...isolatedApp, vars }), LOSES_HANDLER);
  assert.equal(
    stepSummary({ ...isolatedApp, vars, events: [{ ...EVENTS_BINDING, binding: 'APP_EVENTS_SHOP' }] }),
    'bound',
  );
  assert.throws(() => plan({ ...isolatedApp, vars: {} }), /remove that binding too/);
});

test('lost bindings and an unreadable app cause warnings, unless the app uses a token', () => {
  const withToken = { vars: {}, events: [], config: { services: [{ binding: 'SEALPOST', service: 'sealpost' }] } };
  assert.match(
    plan({ ...withToken, deployedBinding: REAL_BINDING }).warnings.join(),
    /APP_EVENTS no longer gets the events of shop.*BINDING_APPS no longer has shop/,
  );
  assert.match(
    plan({ hasReadableApp: false, localFault: 'no JSON' }).warnings.join(),
    /neither checked nor deployed: no JSON/,
  );
  assert.deepEqual(
    [stepSummary(withToken), plan({ ...withToken, hasReadableApp: false, localFault: 'no JSON' }).warnings],
    ['bound', []],
  );
});

test('an API error is not mistaken for a missing app', async (context) => {
  const account = await startAccount({
    workers: { shop: { metadata: { bindings: [] }, secrets: {} } },
    hidesSettings: true,
  });
  context.after(account.stop);
  process.env.CLOUDFLARE_API_BASE_URL = account.url;
  context.after(() => delete process.env.CLOUDFLARE_API_BASE_URL);
  assert.equal(await new Api({ token: API_TOKEN }, 'id').deployed('other'), null);
  await assert.rejects(
    new Api({ token: API_TOKEN }, 'id').deployed('shop'),
    /\(status 500, code 10013: An unknown error has occurred\)\.\nRun the command again in/,
  );
  await assert.rejects(new Api({ token: 'expired' }, 'id').deployed('other'), /status 403, code 9109.*Your token/s);
});
