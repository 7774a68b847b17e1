// Tests what `sealpost token add` asks of a further app, and where it says that the app's events go. It uses the
// Worker's own parser, so these tests need the Wasm build, but no running stack.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rulesForAppToken } from '../../npm/deploy/tokens/add.ts';
import { describeEvents, requireSharingRule } from '../../npm/deploy/tokens/sharing.ts';
import { listingFrom, sha256 } from '../../npm/deploy/tokens/token.ts';

const FIRST_TOKEN = { PRODUCER_TOKENS: `app:${sha256('app')}` };
const HANDLER = [{ binding: 'APP_EVENTS', service: 'shop-worker' }];

/** A deployment with these variables and secrets. Without `isAdmin`, its tokens cannot be listed. */
const deployment = ({ vars = {}, secrets = FIRST_TOKEN, services = [], isAdmin = true } = {}) => ({
  store: { title: 'production', vars, services, command: (words) => `sealpost ${words}` },
  isDeployed: true,
  secretNames: Object.keys(secrets),
  listing: isAdmin ? listingFrom(vars, secrets) : 'No admin.',
});

test('a further app must say whether it shares, and the first need not', () => {
  const choices = /blog --app --rules 'mails=own per_day=5'\n.*\n.*blog --app --rules 'mails=shared per_day=5'/;
  for (const isAdmin of [true, false]) {
    for (const others of [{}, { secrets: {}, vars: { BINDING_APPS: 'shop' } }])
      assert.throws(() => requireSharingRule(deployment({ ...others, isAdmin }), 'blog', 'per_day=5'), choices);
    for (const rules of ['mails=own', 'per_day=5 mails=shared'])
      requireSharingRule(deployment({ isAdmin }), 'blog', rules);
    requireSharingRule(deployment({ secrets: {}, isAdmin }), 'blog');
  }
  requireSharingRule(deployment({ isAdmin: false }), 'app');
});

test('an entry that was written before the first token must say it too, since it replaces the rules of that token', () => {
  const withEntry = (rules) => deployment({ vars: { PRODUCER_RULES: `blog: ${rules}` } });
  assert.throws(() => requireSharingRule(withEntry('per_day=5'), 'blog'), /Add mails=own to its entry/);
  requireSharingRule(withEntry('mails=own'), 'blog');
  requireSharingRule({ ...withEntry('per_day=5'), isDeployed: false }, 'blog');
});

test("a first token has its entry's mails=own, since that entry may not be deployed yet", () => {
  const withEntry = (rules) => deployment({ vars: { PRODUCER_RULES: `blog: ${rules}` } });
  assert.equal(rulesForAppToken(withEntry('per_day=5 mails=own'), 'blog'), 'mails=own');
  assert.equal(rulesForAppToken(withEntry('per_day=5 mails=shared'), 'blog'), '');
  assert.equal(rulesForAppToken({ ...withEntry('mails=own'), isDeployed: false }, 'blog'), '');
});

test("token add says where an app's events go", () => {
  const shared = { vars: { APP_WEBHOOK_URL: 'https://shop.example/s3cr3t' } };
  const bound = { vars: { BINDING_APPS: 'shop' }, services: HANDLER };
  const isolatedShop = { PRODUCER_TOKEN_SHOP_1: `shop:${sha256('shop')} mails=own` };
  for (const [options, rules, expected] of [
    [{}, 'mails=shared', /go only to the feed \/v1\/events, where every app without mails=own reads/],
    [shared, 'mails=shared', /go to the webhook at shop\.example, which other apps share/],
    [shared, 'mails=own', /go only to the feed \/v1\/events, where no other app.*add "blog:https/],
    [{ vars: { ...shared.vars, PRODUCER_RULES: 'blog: mails=own' } }, '', /go only to the feed/],
    [{ vars: { APP_WEBHOOK_URL: 'blog:https://blog.example' } }, 'mails=own', /webhook at blog\.example, and to the/],
    [bound, 'mails=shared', /go to the handler in shop-worker, which other apps share/],
    [{ ...bound, secrets: isolatedShop }, 'mails=shared', /go only to the feed/],
  ])
    assert.match(describeEvents(deployment(options), 'blog', `blog:${sha256('blog')} ${rules}`), expected);
});
