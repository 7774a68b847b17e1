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
  // Returns the local webhook URLs and secrets, for an app on port 3000 and the secret "S". `chosenUrl` is a URL that the
  // developer has chosen instead.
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

/** Returns a Worker secret that holds one named token with its own rules. */
const tokenSecret = (kind, name, rules) => ({
  [`${secretStem(kind, name)}0123ABCD`]: `${name}:${sha256(name)} ${rules}`,
});
const SECRETS = {
  PRODUCER_TOKENS: `app:${sha256('app')},legacy:${sha256('legacy')}`,
  OPERATOR_TOKENS: `${sha256('first')},monitor:${sha256('monitor')}`,
  ...tokenSecret('app', 'shop', 'mails=own families=a'),
  ...tokenSecret('operator', 'help-desk', 'role=admin'),
};

/**
 * Returns the refusals and warnings of a deployment that changes `setting` from `before` to `after`. The table rows
 * below hold the expected output, followed by these four arguments. `situation` is the situation:
 *
 * - `admin`: `deploy` can list the running Worker's tokens.
 * - `ci`: it cannot, and sees only the names of the secrets.
 * - `0.4.0`: it gets the less detailed list of that release.
 * - `first`: no Worker is deployed yet.
 */
function findings(situation, setting, before, after) {
  const runningVars = situation === 'first' ? undefined : { [setting]: before };
  const listing = ['admin', '0.4.0'].includes(situation) ? listingFrom(runningVars, SECRETS) : undefined;
  if (situation === '0.4.0') listing.items = listing.items.map(({ ownRules, dropped, ...item }) => item);
  // A first deployment has only the two token lists.
  const secretNames = Object.keys(SECRETS).slice(0, runningVars ? undefined : 2);
  const { refusals, warnings } = tokenFindings(
    { title: 'production', config: { vars: { [setting]: after } } },
    { runningVars, secretNames, listing },
  );
  return [...refusals.map((text) => `refused: ${text}`), ...warnings].join('\n');
}

test('deploy refuses a rule for an unknown name if a typo could leave a real token unrestricted', () => {
  for (const [expected, ...row] of [
    [/^PRODUCER_RULES names blog, which has no token as far as/, 'ci', 'PRODUCER_RULES', '', 'blog: mails=own'],
    [/^refused: .*token add blog --app --env production/, 'admin', 'PRODUCER_RULES', '', 'blog: mails=own'],
    [/^PRODUCER_RULES names gone/, 'admin', 'PRODUCER_RULES', 'gone: mails=own', 'gone: mails=own'],
    [/^$/, 'ci', 'PRODUCER_RULES', 'legacy: mails=own', 'legacy: mails=own; app: mails=own'],
    [/^refused: .*shop would have no entry/, 'ci', 'PRODUCER_RULES', '', 'shpo: mails=own'],
    [/^refused: .*shop would/, 'ci', 'PRODUCER_RULES', 'shop: mails=own', 'Shop: mails=own'],
    [/^refused: .*legacy would/, 'ci', 'PRODUCER_RULES', 'legacy: mails=own', 'old: mails=own'],
    [/^refused: .*app would/, 'first', 'PRODUCER_RULES', '', 'App: mails=own'],
    [/^refused: .*shop would/, 'ci', 'APP_WEBHOOK_URL', '', 'shopp:https://a.example'],
    [/^refused: /, 'ci', 'OPERATOR_RULES', '', 'helpdesk: role=viewer'],
    [/^$/, 'ci', 'OPERATOR_RULES', '', 'help-desk: role=viewer; ada@a.example: role=admin'],
    [/^OPERATOR_RULES names lead/, 'first', 'OPERATOR_RULES', '', 'lead: role=viewer'],
  ])
    assert.match(findings(...row), expected, String(row));
});

test('a bound app needs no token, and deploy warns of a new app name that may be a rename', () => {
  const vars = { BINDING_APPS: 'blog', PRODUCER_RULES: 'blog: mails=own' };
  assert.deepEqual(tokenFindings({ title: 'production', config: { vars } }, { secretNames: [] }), {
    refusals: [],
    warnings: [],
  });
  for (const situation of ['admin', 'ci']) {
    assert.match(
      findings(situation, 'BINDING_APPS', '', 'blog'),
      /^BINDING_APPS names blog, which is a new app.*\(app/,
    );
    assert.match(findings(situation, 'BINDING_APPS', 'blog', 'news'), /names news.*\(blog/);
    assert.equal(findings(situation, 'BINDING_APPS', 'blog', 'blog, app, shop'), '');
  }
});

test('deploy reports each restriction that the new settings would remove', () => {
  for (const [expected, ...row] of [
    [/^the app shop loses mails=own families=a of its token/, 'admin', 'PRODUCER_RULES', '', 'shop: resend=contacts'],
    [/^the app shop loses families=a of its token/, '0.4.0', 'PRODUCER_RULES', '', 'shop: mails=own'],
    [/^the rules of the token of shop could not be read/, 'ci', 'PRODUCER_RULES', '', 'shop: resend=contacts'],
    [/^$/, 'admin', 'PRODUCER_RULES', '', 'shop: resend=contacts families=a mails=own'],
    [/^$/, 'admin', 'PRODUCER_RULES', 'shop: mails=own', ''],
    [
      /^the app legacy loses mails=own of the deployed PRODUCER_RULES$/,
      'ci',
      'PRODUCER_RULES',
      'legacy: mails=own',
      '',
    ],
    [/^the operator help-desk loses role=viewer/, 'ci', 'OPERATOR_RULES', 'help-desk: role=viewer', ''],
    [/^refused: .*would become admin.*token remove help-desk/, 'admin', 'OPERATOR_RULES', 'help-desk: role=viewer', ''],
    [/^the operator help-desk loses role=viewer/, '0.4.0', 'OPERATOR_RULES', 'help-desk: role=viewer', ''],
    [/^refused: .*would become admin/, '0.4.0', 'OPERATOR_RULES', `${sha256('first').slice(0, 8)}: role=support`, ''],
    [
      /^refused: .*monitor would be let in as admin. Write "monitor: role=viewer".*$/,
      'admin',
      'OPERATOR_RULES',
      'monitr: role=viewer',
      '',
    ],
    [/^$/, 'admin', 'OPERATOR_RULES', 'monitr: role=viewer', 'monitor: role=viewer'],
    [
      /raises bo@a.example from viewer to admin/,
      'ci',
      'OPERATOR_RULES',
      'bo@a.example: role=viewer; @a.example: role=admin',
      '@a.example: role=admin',
    ],
    [/^$/, 'ci', 'OPERATOR_RULES', 'bo@a.example: role=support; @a.example: role=viewer', '@a.example: role=viewer'],
    [
      /raises help-desk from viewer to support/,
      'ci',
      'OPERATOR_RULES',
      'help-desk: role=viewer',
      'help-desk: role=support',
    ],
  ])
    assert.match(findings(...row), expected, String(row));
});

test('in this repository the stack binds the example app, optionally with events, unless other apps are bound', () => {
  const withWebhook = {
    vars: { APP_WEBHOOK_URL: 'app:https://real.example/' },
    services: [{ binding: 'APP_WEBHOOK' }],
  };
  // Returns the bound apps, the numbers of webhooks and of event handlers, and whether a service binding was added. The
  // second argument of `withExample` says whether the example app gets the events.
  const summary = (config) => [
    config.added.vars.BINDING_APPS,
    endpointsOf(config).length,
    handlersOf(config).length,
    Boolean(config.added.tables),
  ];
  // A count of 2 is one receiver for the events of `app`, and one without an app's name, which all apps share.
  assert.deepEqual(summary(withExample(withWebhook, true)), ['app', 0, 2, true]);
  assert.deepEqual(summary(withExample(withWebhook, false)), ['app', 2, 0, false]);
  assert.deepEqual(summary(withExample({ vars: {}, services: [{ binding: 'APP_EVENTS' }] }, true)), [
    'app',
    0,
    2,
    false,
  ]);
  const withOtherApp = { vars: { BINDING_APPS: 'shop' } };
  assert.equal(withExample(withOtherApp, true), withOtherApp);
});
