// Tests how `sealpost dev` and `sealpost deploy` interpret a project's webhook and rule settings. They use the
// Worker's own parser, so these tests need the Wasm build, but no running stack.
//
// A prefix such as `shop:` assigns a URL, secret or rule to one app; `app` is the default local app. In
// `PRODUCER_RULES`, `mails=own` restricts an app to its own mails, and `families=` to certain kinds of mail. A bound
// app is listed in `BINDING_APPS`, and calls the Worker through a service binding instead of with a token.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withExample } from '../../npm/lib/example.mjs';
import { localRules } from '../../npm/lib/settings.mjs';
import { endpointsOf, handlersOf, localEndpoints, webhookVariables, withSecrets } from '../../npm/lib/webhook.mjs';

const APP_PORT = 3000;

/** Returns the local stack's webhook settings, with the secret "S". `chosenUrl` is the developer's own local URL. */
function localWebhooks(APP_WEBHOOK_URL, { chosenUrl, services } = {}) {
  const endpoints = localEndpoints({ vars: { APP_WEBHOOK_URL }, services }, APP_PORT, chosenUrl);
  const { APP_WEBHOOK_URL: urls, APP_WEBHOOK_SECRETS: secrets, ...others } = webhookVariables(endpoints, 'S');
  assert.deepEqual(others, {});
  return { urls, secrets };
}

test('the local stack redirects webhook URLs to this machine, and never uses a real host', () => {
  assert.deepEqual(localWebhooks(undefined), { urls: '', secrets: '' });
  assert.deepEqual(localWebhooks('https://real.example/hook/?a=1'), {
    urls: 'http://localhost:3000/hook/?a=1',
    secrets: 'S',
  });
  assert.deepEqual(localWebhooks('https://localhost@real.example//real.example'), {
    urls: 'http://localhost:3000//real.example',
    secrets: 'S',
  });
  assert.deepEqual(
    localWebhooks('http://127.0.0.1:9/hook\nshop:https://real.example/, app: https://real.example/own'),
    { urls: 'http://127.0.0.1:9/hook,app:http://localhost:3000/own', secrets: 'S,app:S' },
  );
  assert.deepEqual(localWebhooks(undefined, { services: [{ binding: 'APP_WEBHOOK' }] }), {
    urls: 'http://localhost:3000/',
    secrets: 'S',
  });
});

test('a chosen URL replaces the configured one, and must be on this machine', () => {
  const chosenUrl = 'http://localhost:9/in';
  assert.deepEqual(
    [localWebhooks(undefined, { chosenUrl }), localWebhooks('app:https://real.example/', { chosenUrl })],
    [
      { urls: chosenUrl, secrets: 'S' },
      { urls: `app:${chosenUrl}`, secrets: 'app:S' },
    ],
  );
  for (const chosenUrl of ['https://real.example/', 'http://localhost/,app:https://real.example/'])
    assert.throws(() => localWebhooks('', { chosenUrl }), /one address on this machine/);
});

test('a webhook URL needs a scheme', () => {
  assert.throws(() => localWebhooks('real.example/hook'), /APP_WEBHOOK_URL must be a whole address/);
});

test('the webhook of an app that does not exist locally is dropped', () => {
  const localApps = ['shop'];
  assert.deepEqual(
    localEndpoints(
      { vars: { APP_WEBHOOK_URL: 'shop:https://real.example/a,blog:https://real.example/b' } },
      APP_PORT,
      '',
      localApps,
    ),
    [{ name: 'shop', url: 'http://localhost:3000/a' }],
  );
});

test('an event type without a prefix belongs to the app named last before it', () => {
  const types = 'email.*, shop:email.sent, email.failed, app:email.opened, email.clicked';
  assert.equal(
    webhookVariables([{ name: '' }, { name: 'app' }], 'S', types).APP_WEBHOOK_EVENTS,
    'email.*,app:email.opened,app:email.clicked',
  );
});

test('missing webhook secrets are appended, and existing ones are kept', () => {
  // Only the endpoints' names matter for their secrets, so the invalid URL and the invalid rule must not interfere.
  const endpoints = endpointsOf({
    vars: { APP_WEBHOOK_URL: 'https://a.example, shop: no address', PRODUCER_RULES: '?' },
  });
  assert.equal(withSecrets(endpoints, 'A ,\nshop : B,gone:C'), 'A ,\nshop : B,gone:C');
  assert.match(withSecrets(endpoints, 'A'), /^A,shop:whsec_[^,]+$/);
});

test('the local stack drops the rules of apps without a local token, but does not hide invalid rules', () => {
  const rulesFor = (PRODUCER_RULES) => localRules({ PRODUCER_RULES }, { app: ['app'], operator: [] }, ['notice']);
  assert.deepEqual(rulesFor('far: families=notice\napp: mails=own'), { PRODUCER_RULES: 'app: mails=own' });
  // An unknown family or a misspelled rule yields no override, so that the Worker reports the mistake.
  assert.deepEqual([rulesFor('far: families=none'), rulesFor('far: mail=own')], [{}, {}]);
});

// An app receives events at a webhook, or in a handler that the Worker calls through the service binding `APP_EVENTS`.
// With `hasEvents`, `withExample` replaces the webhooks by that binding, unless the project has it already. `added` in
// its result has the variables and TOML tables that it adds to the local copy of wrangler.toml.
test('in this repository the stack binds the example app, optionally with events, unless other apps are bound', () => {
  const withWebhook = {
    vars: { APP_WEBHOOK_URL: 'app:https://real.example/' },
    services: [{ binding: 'APP_WEBHOOK' }],
  };
  function summary(project, { hasEvents }) {
    const config = withExample(project, hasEvents);
    return {
      apps: config.added.vars.BINDING_APPS,
      webhooks: endpointsOf(config).length,
      handlers: handlersOf(config).length,
      addsBinding: Boolean(config.added.tables),
    };
  }
  // A count of 2 is one receiver for the events of `app`, and one without an app's name, which all apps share.
  assert.deepEqual(summary(withWebhook, { hasEvents: true }), {
    apps: 'app',
    webhooks: 0,
    handlers: 2,
    addsBinding: true,
  });
  assert.deepEqual(summary(withWebhook, { hasEvents: false }), {
    apps: 'app',
    webhooks: 2,
    handlers: 0,
    addsBinding: false,
  });
  const withHandler = { vars: {}, services: [{ binding: 'APP_EVENTS' }] };
  assert.deepEqual(summary(withHandler, { hasEvents: true }), {
    apps: 'app',
    webhooks: 0,
    handlers: 2,
    addsBinding: false,
  });
  const withOtherApp = { vars: { BINDING_APPS: 'shop' } };
  assert.equal(withExample(withOtherApp, true), withOtherApp);
});
