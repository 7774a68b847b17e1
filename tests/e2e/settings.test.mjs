// Tests how `sealpost dev` and `sealpost deploy` interpret a project's webhook, token and rule settings. They use the
// Worker's own parser, so these tests need the Wasm build, but no running stack.
//
// A prefix such as `shop:` assigns a URL, secret or rule to one app; `app` is the default local app. In
// `PRODUCER_RULES`, `mails=own` restricts an app to its own mails, and `families=` to certain kinds of mail. A bound
// app is listed in `BINDING_APPS`, and calls the Worker through a service binding instead of with a token.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tokenFindings } from '../../npm/deploy/tokens/findings.ts';
import { listingFrom, secretStem, sha256 } from '../../npm/deploy/tokens/token.ts';
import { withExample } from '../../npm/lib/example.mjs';
import { localRules } from '../../npm/lib/settings.mjs';
import { endpointsOf, handlersOf, localEndpoints, webhookVariables, withSecrets } from '../../npm/lib/webhook.mjs';

test('the local stack redirects webhook URLs to this machine, and never uses a real host', () => {
  // Returns the local webhook URLs and secrets, for an app on port 3000 and the secret "S". `chosenUrl` is a URL that
  // the developer has chosen instead.
  const localWebhooks = (APP_WEBHOOK_URL, { chosenUrl, services } = {}) =>
    Object.values(webhookVariables(localEndpoints({ vars: { APP_WEBHOOK_URL }, services }, 3000, chosenUrl), 'S'));
  assert.deepEqual(localWebhooks(undefined), ['', '']);
  assert.deepEqual(localWebhooks('https://real.example/hook/?a=1'), ['http://localhost:3000/hook/?a=1', 'S']);
  assert.deepEqual(localWebhooks('https://localhost@real.example//real.example'), [
    'http://localhost:3000//real.example',
    'S',
  ]);
  assert.deepEqual(
    localWebhooks('http://127.0.0.1:9/hook\nshop:https://real.example/, app: https://real.example/own'),
    ['http://127.0.0.1:9/hook,app:http://localhost:3000/own', 'S,app:S'],
  );
  assert.deepEqual(localWebhooks(undefined, { services: [{ binding: 'APP_WEBHOOK' }] }), [
    'http://localhost:3000/',
    'S',
  ]);
  const chosenUrl = 'http://localhost:9/in';
  assert.deepEqual(
    [localWebhooks(undefined, { chosenUrl }), localWebhooks('app:https://real.example/', { chosenUrl })],
    [
      [chosenUrl, 'S'],
      [`app:${chosenUrl}`, 'app:S'],
    ],
  );
  for (const chosenUrl of ['https://real.example/', 'http://localhost/,app:https://real.example/'])
    assert.throws(() => localWebhooks('', { chosenUrl }), /one address on this machine/);
  assert.throws(() => localWebhooks('real.example/hook'), /APP_WEBHOOK_URL must be a whole address/);
  // Only `shop` exists locally, so the webhook of `blog` is dropped.
  assert.deepEqual(
    localEndpoints({ vars: { APP_WEBHOOK_URL: 'shop:https://real.example/a,blog:https://real.example/b' } }, 3000, '', [
      'shop',
    ]),
    [{ name: 'shop', url: 'http://localhost:3000/a' }],
  );
  // An event type without a prefix belongs to the app named last before it.
  const types = 'email.*, shop:email.sent, email.failed, app:email.opened, email.clicked';
  assert.equal(
    webhookVariables([{ name: '' }, { name: 'app' }], 'S', types).APP_WEBHOOK_EVENTS,
    'email.*,app:email.opened,app:email.clicked',
  );
});

test('missing webhook secrets are appended, and existing ones are kept', () => {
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

/** Returns a Worker secret, such as `PRODUCER_TOKEN_SHOP_0123ABCD`, that holds one named token with its own rules. */
const tokenSecret = (kind, name, rules) => ({
  [`${secretStem(kind, name)}0123ABCD`]: `${name}:${sha256(name)} ${rules}`,
});
/**
 * The deployed Worker's tokens. `shop` and `help-desk` each have a secret whose name reveals them. The apps `app` and
 * `legacy`, the operator `monitor` and an unnamed operator are in lists, which only the Worker can read.
 */
const DEPLOYED_SECRETS = {
  PRODUCER_TOKENS: `app:${sha256('app')},legacy:${sha256('legacy')}`,
  OPERATOR_TOKENS: `${sha256('first')},monitor:${sha256('monitor')}`,
  ...tokenSecret('app', 'shop', 'mails=own families=a'),
  ...tokenSecret('operator', 'help-desk', 'role=admin'),
};

/**
 * Returns the refusals and warnings of a deployment that changes `setting` from `before` to `after`. `situation` is one
 * of:
 *
 * - `admin`: `deploy` can list the running Worker's tokens.
 * - `ci`: it cannot, and sees only the names of the secrets.
 * - `0.4.0`: it gets the less detailed list of that release.
 * - `first`: no Worker is deployed yet.
 */
function findings({ situation, setting, before, after }) {
  const runningVars = situation === 'first' ? undefined : { [setting]: before };
  const listing = ['admin', '0.4.0'].includes(situation) ? listingFrom(runningVars, DEPLOYED_SECRETS) : undefined;
  if (situation === '0.4.0') listing.items = listing.items.map(({ ownRules, dropped, ...item }) => item);
  // A first deployment has only the two token lists.
  const secretNames = Object.keys(DEPLOYED_SECRETS).slice(0, runningVars ? undefined : 2);
  const { refusals, warnings } = tokenFindings(
    { title: 'production', config: { vars: { [setting]: after } } },
    { runningVars, secretNames, listing },
  );
  return [...refusals.map((text) => `refused: ${text}`), ...warnings].join('\n');
}

// A rule for `shpo` would leave `shop` unrestricted. So a new name without a token is refused if it looks like a typo,
// or if the Worker confirms that it has none. In `expected`, text without "refused:" is a warning, and /^$/ is neither.
test('deploy refuses a rule for an unknown name if a typo could leave a real token unrestricted', () => {
  for (const { expected, ...change } of [
    {
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'blog: mails=own',
      expected: /^PRODUCER_RULES names blog, which has no token as far as/,
    },
    {
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'blog: mails=own',
      expected: /^refused: .*token add blog --app --env production/,
    },
    {
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: 'gone: mails=own',
      after: 'gone: mails=own',
      expected: /^PRODUCER_RULES names gone/,
    },
    {
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'legacy: mails=own',
      after: 'legacy: mails=own; app: mails=own',
      expected: /^$/,
    },
    {
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shpo: mails=own',
      expected: /^refused: .*shop would have no entry/,
    },
    {
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'shop: mails=own',
      after: 'Shop: mails=own',
      expected: /^refused: .*shop would/,
    },
    {
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'legacy: mails=own',
      after: 'old: mails=own',
      expected: /^refused: .*legacy would/,
    },
    {
      situation: 'first',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'App: mails=own',
      expected: /^refused: .*app would/,
    },
    {
      situation: 'ci',
      setting: 'APP_WEBHOOK_URL',
      before: '',
      after: 'shopp:https://a.example',
      expected: /^refused: .*shop would/,
    },
    { situation: 'ci', setting: 'OPERATOR_RULES', before: '', after: 'helpdesk: role=viewer', expected: /^refused: / },
    {
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: '',
      after: 'help-desk: role=viewer; ada@a.example: role=admin',
      expected: /^$/,
    },
    {
      situation: 'first',
      setting: 'OPERATOR_RULES',
      before: '',
      after: 'lead: role=viewer',
      expected: /^OPERATOR_RULES names lead/,
    },
  ])
    assert.match(findings(change), expected, JSON.stringify(change));
});

test('a bound app needs no token, and deploy warns of a new app name that may be a rename', () => {
  const vars = { BINDING_APPS: 'blog', PRODUCER_RULES: 'blog: mails=own' };
  assert.deepEqual(tokenFindings({ title: 'production', config: { vars } }, { secretNames: [] }), {
    refusals: [],
    warnings: [],
  });
  for (const situation of ['admin', 'ci']) {
    assert.match(
      findings({ situation, setting: 'BINDING_APPS', before: '', after: 'blog' }),
      /^BINDING_APPS names blog, which is a new app.*\(app/,
    );
    assert.match(findings({ situation, setting: 'BINDING_APPS', before: 'blog', after: 'news' }), /names news.*\(blog/);
    assert.equal(findings({ situation, setting: 'BINDING_APPS', before: 'blog', after: 'blog, app, shop' }), '');
  }
});

// An entry in a setting replaces the rules stored with a token, so adding an entry can remove a restriction too.
test('deploy reports each restriction that the new settings would remove', () => {
  for (const { expected, ...change } of [
    {
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: resend=contacts',
      expected: /^the app shop loses mails=own families=a of its token/,
    },
    {
      situation: '0.4.0',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: mails=own',
      expected: /^the app shop loses families=a of its token/,
    },
    {
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: resend=contacts',
      expected: /^the rules of the token of shop could not be read/,
    },
    {
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: resend=contacts families=a mails=own',
      expected: /^$/,
    },
    { situation: 'admin', setting: 'PRODUCER_RULES', before: 'shop: mails=own', after: '', expected: /^$/ },
    {
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'legacy: mails=own',
      after: '',
      expected: /^the app legacy loses mails=own of the deployed PRODUCER_RULES$/,
    },
    {
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: 'help-desk: role=viewer',
      after: '',
      expected: /^the operator help-desk loses role=viewer/,
    },
    {
      situation: 'admin',
      setting: 'OPERATOR_RULES',
      before: 'help-desk: role=viewer',
      after: '',
      expected: /^refused: .*would become admin.*token remove help-desk/,
    },
    {
      situation: '0.4.0',
      setting: 'OPERATOR_RULES',
      before: 'help-desk: role=viewer',
      after: '',
      expected: /^the operator help-desk loses role=viewer/,
    },
    {
      situation: '0.4.0',
      setting: 'OPERATOR_RULES',
      before: `${sha256('first').slice(0, 8)}: role=support`,
      after: '',
      expected: /^refused: .*would become admin/,
    },
    {
      situation: 'admin',
      setting: 'OPERATOR_RULES',
      before: 'monitr: role=viewer',
      after: '',
      expected: /^refused: .*monitor would be let in as admin. Write "monitor: role=viewer".*$/,
    },
    {
      situation: 'admin',
      setting: 'OPERATOR_RULES',
      before: 'monitr: role=viewer',
      after: 'monitor: role=viewer',
      expected: /^$/,
    },
    {
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: 'bo@a.example: role=viewer; @a.example: role=admin',
      after: '@a.example: role=admin',
      expected: /raises bo@a.example from viewer to admin/,
    },
    {
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: 'bo@a.example: role=support; @a.example: role=viewer',
      after: '@a.example: role=viewer',
      expected: /^$/,
    },
    {
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: 'help-desk: role=viewer',
      after: 'help-desk: role=support',
      expected: /raises help-desk from viewer to support/,
    },
  ])
    assert.match(findings(change), expected, JSON.stringify(change));
});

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
