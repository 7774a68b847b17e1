// Public forms, with and without a script, and the flows that an app calls.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { after, before, beforeEach, describe, test } from 'node:test';
import { until } from '../e2e/harness.mjs';
import { letter, refusal } from './calls.mjs';
import { stack } from './stack.mjs';
import { app, ended, received, somebody, withSettings } from './steps.mjs';

/** The origin that may send forms; a page of it. */
const PAGE = stack.settings.formOrigins.split(',')[0];
const BACK = `${PAGE}/demo?lang=en`;

/** What each form needs, and the families of the mails that it owes. */
const FORMS = {
  'demo-requests': [{ organisation: '', message: 'Hello.' }, ['demo_request_visitor', 'demo_request_team']],
  applications: [{ programme: 'Mentoring' }, []],
  pledges: [{ amount: '49.90', currency: 'EUR', beneficiary: 'The library' }, ['pledge_receipt']],
};

const form = (kind = 'demo-requests', more = {}) => ({ id: randomUUID(), name: 'Ada', email: somebody('form'), ...FORMS[kind][0], ...more });

let visitors = 0;
/** Each form comes from a visitor of its own, unless the test says otherwise: `FORM_LIMITER` counts them. */
const visitor = () => ({ 'cf-connecting-ip': `192.0.2.${(visitors += 1)}` });

/** Sends a form as a script does, or as a browser by itself where the fields are a `URLSearchParams`. */
function send(fields, headers = {}, kind = 'demo-requests') {
  const plain = fields instanceof URLSearchParams;
  const type = plain ? { 'content-type': 'application/x-www-form-urlencoded' } : {};
  return stack.fetch(`/v1/flows/${kind}`, { method: 'POST', headers: { origin: PAGE, ...visitor(), ...type, ...headers }, body: plain ? fields.toString() : fields });
}

describe('public forms', () => {
  beforeEach(() => stack.calm());

  for (const [kind, [, families]] of Object.entries(FORMS)) {
    test(`${kind}: with a script, without one, and from the app`, async () => {
      const fields = form(kind);
      const first = await send(fields, {}, kind);
      assert.deepEqual([first.status, first.body, first.headers.get('access-control-allow-origin')], [202, { id: fields.id, duplicate: false }, PAGE]);
      assert.deepEqual((await send(fields, {}, kind)).body, { id: fields.id, duplicate: true });
      assert.deepEqual(refusal(await send({ ...fields, name: 'Bo' }, {}, kind)), [409, 'form_known_with_other_words']);

      const plain = form(kind);
      const answer = await send(new URLSearchParams({ ...plain, redirectTo: BACK }), {}, kind);
      assert.deepEqual([answer.status, answer.headers.get('location')], [303, `${BACK}&submitted=${plain.id}`]);
      const page = await send(new URLSearchParams(plain), {}, kind);
      assert.deepEqual([page.status, page.headers.get('content-type')], [200, 'text/html; charset=utf-8']);

      const own = await app(`/v1/flows/${kind}`, form(kind));
      assert.deepEqual([own.status, own.body.mails.map(({ family }) => family)], [202, families]);
      for (const { email } of [fields, plain]) await until(async () => (await received(email)).length === Math.min(families.length, 1), { what: 'each form is answered with one mail' });
    });
  }

  test('a form in UTF-8 keeps its letters, and one in another character set is refused', async () => {
    const type = 'application/x-www-form-urlencoded';
    const { name: _, ...fields } = form('pledges');
    const post = (name, contentType) => {
      const headers = { origin: PAGE, ...visitor(), 'content-type': contentType };
      return stack.fetch('/v1/flows/pledges', { method: 'POST', headers, body: `name=${name}&${new URLSearchParams(fields)}` });
    };
    for (const [name, contentType] of [
      ['Zo%EB', type],
      ['Zo%EB', `${type}; charset=ISO-8859-1`],
      ['%88%C0%93%DE', `${type};charset="Shift_JIS"`],
      ['%C3%AB&_charset_=Shift_JIS', type],
    ]) {
      const { status, body } = await post(name, contentType);
      assert.equal(status, 415, name);
      assert.match(body, /Nothing was sent.*UTF-8/);
    }
    assert.equal((await post('Zo%C3%AB', type)).status, 200);
    const [mail] = await until(async () => ((await received(fields.email)).length > 0 ? received(fields.email) : undefined), { what: 'the receipt' });
    assert.match((await letter(mail.id)).text, /Zoë/);
  });

  test('a page asks before it sends, and is told how long to wait', async () => {
    const asks = { origin: PAGE, 'access-control-request-method': 'POST', 'access-control-request-headers': 'content-type' };
    const preflight = (headers) => stack.fetch('/v1/flows/pledges', { method: 'OPTIONS', headers });
    const { status, headers } = await preflight(asks);
    const told = ['origin', 'methods', 'headers'].map((name) => headers.get(`access-control-allow-${name}`));
    assert.deepEqual([status, ...told], [200, PAGE, 'POST', 'content-type']);
    assert.deepEqual(refusal(await preflight({ ...asks, origin: 'https://other.example' })), [403, 'origin_not_allowed']);
    assert.equal((await send({})).headers.get('access-control-expose-headers'), 'retry-after');
  });

  test('a form that cannot be taken is refused in the way in which it was sent', async () => {
    const rows = [
      [form(), { origin: 'https://other.example' }, 403, 'origin_not_allowed'],
      [form(), { origin: 'null' }, 403, 'origin_not_allowed'],
      [form(undefined, { leaveEmpty: 'x' }), {}, 422, 'hidden_field_filled'],
      [form(undefined, { email: 'nobody' }), {}, 422, 'form_invalid'],
      [form(undefined, { name: 'Call 0123456789' }), {}, 422, 'form_invalid'],
      [form(undefined, { name: 'See www.example.com' }), {}, 422, 'form_invalid'],
      [form(undefined, { id: 'short' }), {}, 422, 'form_invalid'],
      ['id=x', { 'content-type': 'text/csv' }, 415, 'form_expected'],
      [form(undefined, { message: 'x'.repeat(70_000) }), {}, 413, 'body_too_large'],
    ];
    for (const [fields, headers, ...wanted] of rows) assert.deepEqual(refusal(await send(fields, headers)), wanted, JSON.stringify(fields).slice(0, 200));
    const plain = [
      [{ email: 'nobody', name: '' }, 303, `${BACK}&problem=form_invalid&fields=name+email`],
      [{ leaveEmpty: 'x' }, 303, `${BACK}&problem=hidden_field_filled`],
      [{ redirectTo: 'https://other.example/' }, 422, null],
      [{ redirectTo: `${PAGE}.other.example/` }, 422, null],
      [{ redirectTo: '', email: 'nobody' }, 422, null],
    ];
    for (const [more, status, location] of plain) {
      const answer = await send(new URLSearchParams(form(undefined, { redirectTo: BACK, ...more })));
      assert.deepEqual([answer.status, answer.headers.get('location')], [status, location], JSON.stringify(more));
      assert.match(answer.headers.get('content-type'), /^text\/html/);
    }
    // The browser stays where it can send the very same form again.
    await stack.faults.database([{ kind: 'refuse', count: -1 }]);
    const away = await send(new URLSearchParams(form(undefined, { redirectTo: BACK })));
    assert.deepEqual([away.status, away.headers.get('location')], [503, null]);
    assert.match(away.body, /send the form again/);
  });

  test('a visitor who sends many forms waits a minute, and the app itself does not', async () => {
    const one = visitor();
    // Invalid forms count as valid ones do.
    for (const [from, more, usual] of [[visitor(), { email: 'nobody' }, 422], [one, {}, 202]]) {
      // More than wrangler.toml allows in a minute, even where the minute turns in between.
      const answers = await Promise.all(Array.from({ length: 21 }, () => send(form('applications', more), from, 'applications')));
      assert.deepEqual(new Set(answers.map(({ status }) => status)), new Set([usual, 429]));
      const refused = answers.find(({ status }) => status === 429);
      assert.deepEqual([refused.body.code, refused.headers.get('retry-after')], ['too_many_forms', '60']);
    }
    assert.equal((await send(form())).status, 202);
    const { producerToken: token } = stack.secrets;
    assert.equal((await stack.fetch('/v1/flows/demo-requests', { method: 'POST', token, headers: one, body: form() })).status, 202);
  });

  test('without their limiter they are closed, except to the app', async (context) => {
    const restart = async (options) => {
      await stack.stopWorker();
      await stack.startWorker(undefined, options);
    };
    await restart({ hasLimiter: false });
    context.after(() => restart());
    for (const kind of Object.keys(FORMS)) {
      const fields = form(kind);
      const refused = await send(fields, {}, kind);
      assert.deepEqual(refusal(refused), [403, 'door_closed']);
      assert.match(refused.body.detail, /FORM_LIMITER/);
      const { status, body } = await app(`/v1/flows/${kind}`, fields);
      assert.deepEqual([status, body.duplicate], [202, false]);
      if (body.mails?.length) await ended(body.mails.map(({ id }) => id));
    }
  });

  test('one address is named by five forms an hour, whoever relays them; applications are not counted', async () => {
    const email = somebody('flooded');
    const tagged = (index) => (index % 2 ? email : email.replace('@', `+${index}@`));
    for (let index = 0; index < 5; index += 1) assert.equal((await send(form(undefined, { email: tagged(index) }))).status, 202);
    for (const answer of [await send(form(undefined, { email })), await app('/v1/flows/pledges', form('pledges', { email }))]) {
      assert.deepEqual([...refusal(answer), answer.headers.get('retry-after')], [429, 'too_many_for_address', '3600']);
    }
    assert.equal((await send(form('applications', { email }), {}, 'applications')).status, 202);
  });

  describe('with a check for people', () => {
    /** What the stand-in for Turnstile was asked, and whether it answers. */
    const asked = [];
    let silent = false;
    const turnstile = createServer(async (question, answer) => {
      asked.push(JSON.parse(Buffer.concat(await question.toArray())));
      if (silent) return answer.destroy();
      // A token is good once, or again under the key of its first check; and a key belongs to one token.
      const { response, idempotency_key: key } = asked.at(-1);
      const fits = asked.every((other) => (other.response === response) === (other.idempotency_key === key));
      answer.setHeader('content-type', 'application/json').end(JSON.stringify({ success: response.startsWith('person') && fits }));
    });
    before(() => new Promise((listening) => turnstile.listen(0, '127.0.0.1', listening).unref()));
    withSettings(() => ({ TURNSTILE_SECRET: 'a secret', TURNSTILE_URL: `http://127.0.0.1:${turnstile.address().port}/siteverify` }));
    after(() => {
      turnstile.closeAllConnections();
      turnstile.close();
    });

    test('only a person gets through, and a check that does not answer loses nothing', async () => {
      const fields = form(undefined, { turnstileToken: 'person' });
      assert.deepEqual(refusal(await send({ ...fields, turnstileToken: undefined })), [403, 'person_not_shown']);
      assert.deepEqual(refusal(await send({ ...fields, turnstileToken: 'robot' })), [403, 'person_not_shown']);
      silent = true;
      assert.deepEqual(refusal(await send(fields)), [503, 'check_unavailable']);
      silent = false;
      assert.equal((await send(fields)).status, 202);
      const [first, second] = asked.slice(-2);
      const late = await send({ ...fields, turnstileToken: 'expired since' });
      assert.deepEqual([late.status, late.body.duplicate], [202, true], 'what is recorded needs no check');
      assert.deepEqual([first.secret, first.idempotency_key], ['a secret', second.idempotency_key], 'the same form is checked under the same key');
      const plain = new URLSearchParams({ ...form(), 'cf-turnstile-response': 'person 2', redirectTo: BACK });
      assert.equal((await send(plain)).status, 303);
      assert.equal((await app('/v1/flows/demo-requests', form())).status, 202, 'the app looks at its visitors itself');
    });

    test('a refused form is corrected and sent again, with its token or a new one', async () => {
      for (const [first, second] of [['person 3', 'person 3'], ['person 4', 'person 5']]) {
        const fields = form();
        assert.deepEqual(refusal(await send({ ...fields, email: 'nobody', turnstileToken: first })), [422, 'form_invalid']);
        assert.deepEqual((await send({ ...fields, turnstileToken: second })).body, { id: fields.id, duplicate: false });
        assert.deepEqual((await send({ ...fields, turnstileToken: '' })).body, { id: fields.id, duplicate: true }, 'the widget has emptied its field');
        assert.deepEqual(refusal(await send(form(undefined, { turnstileToken: second }))), [403, 'person_not_shown'], 'a token serves one form');
      }
    });
  });
});

describe('the flows of an app', () => {
  test('a decision is told once, and may be taken back by naming its mail', async () => {
    const { id, email, ...rest } = form('applications');
    assert.equal((await app('/v1/flows/applications', { id, email, ...rest })).status, 202);
    const path = `/v1/flows/applications/${id}`;
    const decide = async (order) => (await app(`${path}/decision`, order)).body;
    assert.ok((await app('/v1/flows/applications?state=open&limit=100')).body.items.some((one) => one.id === id));
    const { decision, mail } = await decide({ decision: 'declined', message: 'Next year.' });
    assert.deepEqual([decision, mail.duplicate], ['declined', false]);
    await ended([mail.id]);
    assert.deepEqual((await decide({ decision: 'declined', message: 'Other words.' })).mail, { ...mail, duplicate: true, duplicateOf: 'key', status: 'sent' });
    const otherwise = await decide({ decision: 'accepted' });
    assert.deepEqual([otherwise.code, otherwise.decision, otherwise.mailId], ['decided_otherwise', 'declined', mail.id]);
    const taken = await decide({ decision: 'accepted', replaces: mail.id, nextStepUrl: 'https://www.example.com/next' });
    assert.deepEqual([taken.decision, taken.mail.duplicate], ['accepted', false]);
    await ended([taken.mail.id]);
    const { body } = await app(path);
    assert.deepEqual([body.decision, body.mail.id, body.mail.status], ['accepted', taken.mail.id, 'sent']);
    assert.equal((await received(email)).length, 2);
    assert.equal((await app('/v1/flows/applications/nobody-applied/decision', { decision: 'accepted' })).body.code, 'no_such_application');
  });

  test('colleagues are invited once each, and a wrong address keeps back nobody', async () => {
    const [ada, bo] = [somebody('ada'), somebody('bo')];
    const order = {
      programmeId: randomUUID(),
      programme: 'Mentoring',
      inviterName: 'Grace Hopper',
      acceptUrl: 'https://www.example.com/invitations/{invitation}',
      colleagues: [ada, { email: bo, name: 'Bo' }, 'nobody', ada],
    };
    const invite = async (more) => (await app('/v1/flows/invitations', { ...order, ...more })).body;
    const first = await invite();
    assert.deepEqual(first.colleagues.map(({ result }) => result), ['invited', 'invited', 'refused', 'already_invited']);
    assert.deepEqual([first.invited, first.alreadyInvited, first.refused], [2, 1, 1]);
    assert.deepEqual([first.colleagues[2].error.path, first.colleagues[2].error.code], ['/colleagues/2', 'address_at_missing']);
    assert.equal((await invite()).alreadyInvited, 3);
    const reminder = await invite({ colleagues: [ada], revision: 1, note: 'Please answer.' });
    await ended([...first.colleagues.slice(0, 2), ...reminder.colleagues].map(({ id }) => id));
    assert.deepEqual([(await received(ada)).length, (await received(bo)).length], [2, 1]);
    const { invitationId } = first.colleagues[1];
    const { body: shown } = await app(`/v1/flows/invitations/${invitationId}`);
    assert.deepEqual([shown.email, shown.name, shown.inviterName, shown.mail.status], [bo, 'Bo', 'Grace Hopper', 'sent']);
    const { body: list } = await app(`/v1/flows/invitations?programmeId=${order.programmeId}`);
    assert.deepEqual(new Set(list.items.map(({ email }) => email)), new Set([ada, bo]));
  });

  test('a renewal notice leaves between 72 and 24 hours before the charge, and is corrected by a revision', async () => {
    const at = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString();
    const notice = (hours, more = {}) => ({
      subscriptionId: randomUUID(),
      periodStart: '2027-01-01',
      email: somebody('renewal'),
      name: 'Ada',
      chargeAt: at(hours),
      plan: 'Team',
      amount: 'EUR 49.90',
      manageUrl: 'https://www.example.com/plan',
      timeZone: 'Europe/Berlin',
      ...more,
    });
    const owe = async (...notices) => (await app('/v1/flows/renewal-notices', { notices })).body;
    const [early, due, late] = [notice(100), notice(48), notice(12)];
    const { notices } = await owe(early, due, late);
    const [waits, goes, missed] = notices.map(({ id }) => id);
    await ended([goes, missed]);
    const told = async (id) => (({ status, cause }) => `${status} ${cause}`)(await stack.intent(id));
    assert.deepEqual(await Promise.all([waits, goes, missed].map(told)), ['pending recorded', 'sent accepted', 'expired window_missed']);
    assert.ok((await owe(due)).notices[0].duplicate);
    const other = { ...due, amount: 'EUR 59.90' };
    assert.equal((await owe(early, other)).code, 'key_known_with_other_meaning');
    const corrected = await owe({ ...other, revision: 1 });
    await ended([corrected.notices[0].id]);
    assert.equal((await received(due.email)).length, 2);
  });
});
