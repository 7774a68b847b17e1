// Tests what `sealpost deploy` refuses or warns of when new settings do not fit the deployed tokens. It uses the
// Worker's own parser, so these tests need the Wasm build, but no running stack.
//
// A prefix such as `shop:` assigns a URL, secret or rule to one app; `app` is the default local app. In
// `PRODUCER_RULES`, `mails=own` restricts an app to its own mails, and `families=` to certain kinds of mail. A bound
// app is listed in `BINDING_APPS`, and calls the Worker through a service binding instead of with a token.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tokenFindings } from '../../npm/deploy/tokens/findings.ts';
import { listingFrom, secretStem, sha256 } from '../../npm/deploy/tokens/token.ts';

/** Returns a Worker secret, such as `PRODUCER_TOKEN_SHOP_0123ABCD`, that holds one named token with its own rules. */
const tokenSecret = (kind, name, rules) => ({
  [`${secretStem(kind, name)}0123ABCD`]: `${name}:${sha256(name)} ${rules}`,
});
/** Only the Worker can read who is in these lists. The first operator has no name. */
const TOKEN_LISTS = {
  PRODUCER_TOKENS: `app:${sha256('app')},legacy:${sha256('legacy')}`,
  OPERATOR_TOKENS: `${sha256('first')},monitor:${sha256('monitor')}`,
};
/** The deployed Worker's tokens. `shop` and `help-desk` each have a secret whose name reveals them. */
const DEPLOYED_SECRETS = {
  ...TOKEN_LISTS,
  ...tokenSecret('app', 'shop', 'mails=own families=a'),
  ...tokenSecret('operator', 'help-desk', 'role=admin'),
};

/**
 * Returns the refusals and warnings of a deployment that changes `setting` from `before` to `after`. `situation` is one
 * of:
 *
 * - `admin`: `deploy` can list the running Worker's tokens.
 * - `ci`: it cannot, and sees only the names of the secrets.
 * - `first`: no Worker is deployed yet.
 */
function findings({ situation, setting, before, after }) {
  const runningVars = situation === 'first' ? undefined : { [setting]: before };
  const listing = situation === 'admin' ? listingFrom(runningVars, DEPLOYED_SECRETS) : undefined;
  const secretNames = Object.keys(situation === 'first' ? TOKEN_LISTS : DEPLOYED_SECRETS);
  const { refusals, warnings } = tokenFindings(
    { title: 'production', config: { vars: { [setting]: after } } },
    { runningVars, secretNames, listing },
  );
  return [...refusals.map((text) => `refused: ${text}`), ...warnings].join('\n');
}

// A rule for `shpo` would leave `shop` unrestricted. So a new name without a token is refused if it looks like a typo,
// or if the Worker confirms that it has none. In `expected`, text without "refused:" is a warning, and /^$/ is neither.
test('deploy refuses a rule for an unknown name if a typo could leave a real token unrestricted', () => {
  for (const { title, expected, ...change } of [
    {
      title: 'a new name, whose token may be in a list',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'blog: mails=own',
      expected: /^PRODUCER_RULES names blog, which has no token as far as/,
    },
    {
      title: 'a new name that is known to have no token',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'blog: mails=own',
      expected: /^refused: .*token add blog --app --env production/,
    },
    {
      title: 'a name without a token that is already deployed',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: 'gone: mails=own',
      after: 'gone: mails=own',
      expected: /^PRODUCER_RULES names gone/,
    },
    {
      title: 'a rule for the default app',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'legacy: mails=own',
      after: 'legacy: mails=own; app: mails=own',
      expected: /^$/,
    },
    {
      title: 'two swapped letters',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shpo: mails=own',
      expected: /^refused: .*shop would have no entry/,
    },
    {
      title: 'a name that changes its case',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'shop: mails=own',
      after: 'Shop: mails=own',
      expected: /^refused: .*shop would/,
    },
    {
      title: 'a name that replaces another',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'legacy: mails=own',
      after: 'old: mails=own',
      expected: /^refused: .*legacy would/,
    },
    {
      title: 'the default app in the wrong case',
      situation: 'first',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'App: mails=own',
      expected: /^refused: .*app would/,
    },
    {
      title: 'a typo in the prefix of a webhook',
      situation: 'ci',
      setting: 'APP_WEBHOOK_URL',
      before: '',
      after: 'shopp:https://a.example',
      expected: /^refused: .*shop would/,
    },
    {
      title: 'an operator without its hyphen',
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: '',
      after: 'helpdesk: role=viewer',
      expected: /^refused: /,
    },
    {
      title: 'a known operator and an email address',
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: '',
      after: 'help-desk: role=viewer; ada@a.example: role=admin',
      expected: /^$/,
    },
    {
      title: 'an operator who has no token yet',
      situation: 'first',
      setting: 'OPERATOR_RULES',
      before: '',
      after: 'lead: role=viewer',
      expected: /^OPERATOR_RULES names lead/,
    },
  ])
    assert.match(findings(change), expected, title);
});

test('a bound app needs no token, a further one must say whether it shares, and a renamed one gets a warning', () => {
  assert.match(
    findings({ situation: 'first', setting: 'BINDING_APPS', after: 'shop, blog' }),
    /^refused: .* names blog/,
  );
  const vars = { BINDING_APPS: 'shop, blog', PRODUCER_RULES: 'blog: mails=own' };
  assert.deepEqual(tokenFindings({ title: 'production', config: { vars } }, { secretNames: [] }), {
    refusals: [],
    warnings: [],
  });
  for (const situation of ['admin', 'ci']) {
    assert.match(
      findings({ situation, setting: 'BINDING_APPS', before: '', after: 'blog' }),
      /^refused: BINDING_APPS names blog, which is a new app.*"blog: mails=own".*"blog: mails=shared".*\(app/,
    );
    assert.match(
      findings({ situation, setting: 'BINDING_APPS', before: 'blog', after: 'news' }),
      /^BINDING_APPS names news.*\(blog/,
    );
    assert.equal(findings({ situation, setting: 'BINDING_APPS', before: 'blog', after: 'blog, app, shop' }), '');
  }
});

// An entry in a setting replaces the rules stored with a token, so adding an entry can remove a restriction too.
test('deploy reports each restriction that the new settings would remove', () => {
  for (const { title, expected, ...change } of [
    {
      title: 'an entry drops both rules of a token',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: resend=contacts',
      expected:
        /^refused: .* lose mails=own families=a of its token.*"shop: mails=shared families=\* resend=contacts"$/,
    },
    {
      title: 'an entry drops one rule of a token',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: mails=own',
      expected: /^refused: .* lose families=a of its token.*"shop: families=a mails=own"/,
    },
    {
      title: 'an entry that is deployed already drops a rule',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: 'shop: families=a',
      after: 'shop: families=a',
      expected: /^refused: .* lose mails=own of its token/,
    },
    {
      title: 'an entry lifts one rule and widens the other',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: mails=shared families=a,b',
      expected: /^$/,
    },
    {
      title: 'an entry gives a value to every rule that an unreadable token may have',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: mails=own families=* senders=* per_day=100 resend=none',
      expected: /^$/,
    },
    {
      title: 'a deployed entry of an unreadable token gets another limit',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'shop: mails=own per_day=100',
      after: 'shop: mails=own per_day=50',
      expected: /^$/,
    },
    {
      title: 'a deployed entry of an unreadable token loses a rule',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'shop: mails=own per_day=100',
      after: 'shop: per_day=100',
      expected: /^refused: .*could not be read.*: mails=shared$/,
    },
    {
      title: 'an entry replaces rules that cannot be read',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: resend=contacts',
      expected: /^refused: .*could not be read.*: mails=shared families=\* senders=\* per_day=unlimited$/,
    },
    {
      title: 'an entry repeats the rules of its token',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: '',
      after: 'shop: resend=contacts families=a mails=own',
      expected: /^$/,
    },
    {
      title: 'the token itself has the removed rule',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: 'shop: mails=own',
      after: '',
      expected: /^$/,
    },
    {
      title: 'an edit of an entry makes an app share',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: 'app: mails=own',
      after: 'app: per_day=100',
      expected: /^refused: the app app would lose mails=own.*write mails=shared/,
    },
    {
      title: 'an edit of an entry says that an app shares',
      situation: 'admin',
      setting: 'PRODUCER_RULES',
      before: 'app: mails=own',
      after: 'app: mails=shared',
      expected: /^the app app loses mails=own/,
    },
    {
      title: 'an app that may have no token loses its only rule',
      situation: 'ci',
      setting: 'PRODUCER_RULES',
      before: 'legacy: mails=own',
      after: '',
      expected: /^the app legacy loses mails=own of the deployed PRODUCER_RULES$/,
    },
    {
      title: 'a role is removed, and that of the token cannot be read',
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: 'help-desk: role=viewer',
      after: '',
      expected: /^the operator help-desk loses role=viewer/,
    },
    {
      title: 'a role is removed, and that of the token is admin',
      situation: 'admin',
      setting: 'OPERATOR_RULES',
      before: 'help-desk: role=viewer',
      after: '',
      expected: /^refused: .*would become admin.*token remove help-desk/,
    },
    {
      title: 'the unnamed operator loses its role',
      situation: 'admin',
      setting: 'OPERATOR_RULES',
      before: `${sha256('first').slice(0, 8)}: role=support`,
      after: '',
      expected: /^refused: .*would become admin/,
    },
    {
      title: 'a misspelled entry is removed',
      situation: 'admin',
      setting: 'OPERATOR_RULES',
      before: 'monitr: role=viewer',
      after: '',
      expected: /^refused: .*monitor would be let in as admin. Write "monitor: role=viewer".*$/,
    },
    {
      title: 'a misspelled entry is corrected',
      situation: 'admin',
      setting: 'OPERATOR_RULES',
      before: 'monitr: role=viewer',
      after: 'monitor: role=viewer',
      expected: /^$/,
    },
    {
      title: 'a person falls back to the higher role of the domain',
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: 'bo@a.example: role=viewer; @a.example: role=admin',
      after: '@a.example: role=admin',
      expected: /raises bo@a.example from viewer to admin/,
    },
    {
      title: 'a person falls back to the lower role of the domain',
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: 'bo@a.example: role=support; @a.example: role=viewer',
      after: '@a.example: role=viewer',
      expected: /^$/,
    },
    {
      title: 'a role is raised',
      situation: 'ci',
      setting: 'OPERATOR_RULES',
      before: 'help-desk: role=viewer',
      after: 'help-desk: role=support',
      expected: /raises help-desk from viewer to support/,
    },
  ])
    assert.match(findings(change), expected, title);
});
