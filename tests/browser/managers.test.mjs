// The managers' pages of the example app: invitations, decisions, and what became of the mails.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { request } from '../e2e/control.mjs';
import { look, pages, reloadUntil } from './browser.mjs';

/** The row of a list that names somebody. */
const row = (page, text) => page.getByRole('listitem').filter({ hasText: text }).last();

/** Sends an application as a visitor does. */
async function apply(name, email) {
  const { status } = await pages.send('/apply', { id: crypto.randomUUID(), name, email, programme: 'Mentoring 2027' });
  assert.equal(status, 302);
}

for (const script of [true, false]) {
  const how = script ? 'with a script' : 'without a script';
  const who = script ? 'script' : 'plain';

  test(`a manager invites colleagues ${how}, is told about each, and sees the mails arrive`, async () => {
    const page = await pages.visit('/invitations', { script });
    await page.getByLabel('Your name').fill('Grace Hopper');
    await page.getByLabel('Colleagues').fill(`Ada Lovelace <ada@${who}.example>\n\nnobody\nalan@${who}.example\nbounced+${who}@resend.dev\nALAN@${who}.example`);
    await page.getByRole('button', { name: 'Invite' }).click();
    await page.getByText('3 invited, 1 invited before, 1 not invited').waitFor();
    const results = await page.getByRole('region', { name: 'Your list' }).locator('li > :last-child').allInnerTexts();
    const [wrong, again] = ['Please enter one complete email address, such as name@example.com.', 'Was invited before: no second email'];
    assert.deepEqual(results, ['Invited', wrong, 'Invited', 'Invited', again]);
    // What has to change stays in the form.
    assert.equal(await page.getByLabel('Colleagues').inputValue(), 'nobody');
    assert.equal(await page.getByLabel('Your name').inputValue(), 'Grace Hopper');

    await pages.mailed(`ada@${who}.example`, 'Grace Hopper invites you to Mentoring 2027');
    if (!script) await page.getByRole('link', { name: 'Look again' }).click();
    for (const [address, standing] of [[`bounced+${who}@resend.dev`, 'Returned as undeliverable'], [`ada@${who}.example`, 'Delivered']]) {
      const place = row(page, address).getByText(standing);
      if (script) await place.waitFor();
      else await reloadUntil(page, place);
    }
    await pages.settledWith(`@${who}.example`, 2);
  });

  test(`an application ${how}: received, decided, told`, async () => {
    const applicant = await pages.visit('/apply', { script });
    await applicant.getByLabel('Programme').selectOption('Summer school 2027');
    await applicant.getByLabel('Name').fill(`Mary ${who}`);
    await applicant.getByLabel('Email').fill(`mary@${who}.example`);
    await applicant.getByRole('button', { name: 'Apply' }).click();
    await applicant.getByRole('heading', { name: 'Thank you' }).waitFor();
    assert.deepEqual(await pages.mailsTo(`mary@${who}.example`), []);

    const page = await pages.visit('/applications', { script });
    const slow = await pages.visit('/applications', { script });
    const mary = row(page, `mary@${who}.example`);
    await mary.getByText('Decide', { exact: true }).click();
    await mary.getByRole('button').click();
    await mary.getByRole('alert').filter({ hasText: 'Please choose one' }).waitFor();
    await mary.getByLabel('Accepted').check();
    await mary.getByLabel('A word of yours').fill('We look forward to you.');
    await mary.getByRole('button').click();
    await page.getByText(`Decided. Mary ${who} is told by email.`).waitFor();
    await pages.mailed(`mary@${who}.example`, 'Your application to Summer school 2027 was accepted');

    // Somebody else has the page open from before, and decides otherwise.
    const late = row(slow, `mary@${who}.example`);
    await late.getByText('Decide', { exact: true }).click();
    await late.getByLabel('Declined').check();
    await late.getByLabel('A word of yours').fill('Sorry.');
    await late.getByRole('button').click();
    await late.getByRole('alert').filter({ hasText: 'This was decided otherwise since you opened the page' }).waitFor();
    await late.getByText('Accepted', { exact: true }).waitFor();
    assert.equal(await late.getByLabel('A word of yours').inputValue(), 'Sorry.');
    await pages.settledWith(`mary@${who}.example`, 1);

    // They mean it, now that they know.
    await late.getByLabel('Declined').check();
    await late.getByRole('button').click();
    await slow.getByText(`Decided. Mary ${who} is told by email.`).waitFor();
    if (script) await row(slow, `mary@${who}.example`).getByText('Delivered').waitFor();
    await pages.settledWith(`mary@${who}.example`, 2);
  });
}

for (const script of [true, false]) {
  const who = script ? 'script' : 'plain';

  test(`who decides from the list of open ones ${script ? 'with' : 'without'} a script stays there, and loses no word`, async () => {
    for (const name of ['First', 'Second']) await apply(`${name} ${who}`, `${name}.open@${who}.example`.toLowerCase());
    const page = await pages.visit('/applications?state=open', { script });
    const slow = await pages.visit('/applications?state=open', { script });
    const decide = async (on, name, decision, word) => {
      const card = row(on, `${name}.open@${who}.example`);
      await card.getByText('Decide', { exact: true }).click();
      await card.getByLabel(decision).check();
      await card.getByLabel('A word of yours').fill(word);
      await card.getByRole('button').click();
    };
    await decide(page, 'first', 'Accepted', 'Welcome.');
    await page.getByText(`Decided. First ${who} is told by email.`).waitFor();
    assert.equal(new URL(page.url()).searchParams.get('state'), 'open');
    assert.deepEqual([await row(page, `first.open@${who}.example`).count(), await row(page, `second.open@${who}.example`).count()], [0, 1]);

    // Out before it is taken back: it would be called off otherwise.
    await pages.settledWith(`first.open@${who}.example`, 1);

    // Somebody else has that list open from before. The card is gone, and what they wrote is not.
    await decide(slow, 'first', 'Declined', 'Sorry.');
    const apart = slow.getByRole('region', { name: `First ${who}` });
    await apart.getByRole('alert').filter({ hasText: 'This was decided otherwise' }).waitFor();
    assert.deepEqual([await apart.getByLabel('A word of yours').inputValue(), await apart.getByLabel('Declined').isChecked()], ['Sorry.', true]);
    await apart.getByRole('button').click();
    await slow.getByText(`Decided. First ${who} is told by email.`).waitFor();
    await pages.settledWith(`first.open@${who}.example`, 2);
  });

  test(`a decision ${script ? 'with' : 'without'} a script while the Worker is down stays, with its words`, async () => {
    await apply(`Patient ${who}`, `patient@${who}.example`);
    const page = await pages.visit('/applications', { script });
    const card = row(page, `patient@${who}.example`);
    await card.getByText('Decide', { exact: true }).click();
    await card.getByLabel('Accepted').check();
    await card.getByLabel('A word of yours').fill('At last.');
    await pages.settledWith(`patient@${who}.example`, 0);
    await pages.stack.killWorker();
    await card.getByRole('button').click();
    await page.getByRole('alert').filter({ hasText: 'Please send it again in a minute' }).waitFor();
    const word = page.getByLabel('A word of yours').and(page.locator(':visible'));
    assert.equal(await word.inputValue(), 'At last.');
    await pages.stack.startWorker();
    await page.getByRole('button', { name: `Decide and tell Patient ${who}` }).click();
    await page.getByText(`Decided. Patient ${who} is told by email.`).waitFor();
    await pages.settledWith(`patient@${who}.example`, 1);
  });
}

test('a hundred colleagues are followed with one request at a time, and a pause after each', async () => {
  const page = await pages.visit('/invitations?programme=summer-school-2027');
  const requests = await page.evaluateHandle(() => {
    const [asked, realFetch] = [[], window.fetch];
    window.fetch = async (url, options) => {
      const request = { url: String(url), startMs: performance.now(), endMs: Infinity };
      if (request.url.includes('/status?')) asked.push(request);
      const response = await realFetch(url, options);
      request.endMs = performance.now();
      return response;
    };
    return asked;
  });
  await page.getByLabel('Your name').fill('Grace Hopper');
  await page.getByLabel('Colleagues').fill(Array.from({ length: 101 }, (_, index) => `c${index}@many.example`).join('\n'));
  await page.getByRole('button', { name: 'Invite' }).click();
  await page.getByRole('alert').filter({ hasText: 'at most 100 at once; these are 101' }).waitFor();
  await page.getByLabel('Colleagues').fill(Array.from({ length: 100 }, (_, index) => `c${index}@many.example`).join('\n'));
  await page.getByRole('button', { name: 'Invite' }).click();
  await page.getByText('100 delivered, 0 under way').waitFor();
  const asked = await requests.jsonValue();
  // A slow machine makes more requests, but never a shorter pause. The browser rounds its clock.
  const pausesMs = asked.slice(1).map((request, index) => Math.round(request.startMs - asked[index].endMs));
  assert.deepEqual(pausesMs.filter((pauseMs) => pauseMs < 300), []);
  assert.match(asked[0].url, /ids=[^,]+(,[^,]+)+$/);
  await pages.settledWith('@many.example', 100);
});

test('an open page shows a late bounce, of which the app hears in its handler', async () => {
  const page = await pages.visit('/invitations');
  await page.getByLabel('Your name').fill('Grace Hopper');
  await page.getByLabel('Colleagues').fill('gone@late.example');
  await page.getByRole('button', { name: 'Invite' }).click();
  const invitation = row(page, 'gone@late.example');
  await invitation.getByText('Delivered').waitFor();
  const { id } = (await pages.stack.accepted()).find(({ to }) => to.includes('gone@late.example'));
  await pages.stack.deliver(id, 'email.bounced', { bounce: { type: 'Permanent' } });
  await invitation.getByText('Returned as undeliverable').waitFor();
  await look(page, 'bounced');
});

/** Sends the form of the invitations from a new page, and returns that page and its summary. */
async function invite(...colleagues) {
  const page = await pages.visit('/invitations');
  await page.getByLabel('Your name').fill('Grace Hopper');
  await page.getByLabel('Colleagues').fill(colleagues.join('\n'));
  await page.getByRole('button', { name: 'Invite' }).click();
  return { page, summary: await page.getByRole('region', { name: 'Your list' }).getByRole('status').innerText() };
}

/** Lets the provider report an event about the latest mail to an address, once that is delivered. */
async function report(page, address, type, data) {
  await page.getByRole('region', { name: 'Invited to' }).getByRole('listitem').filter({ hasText: address }).getByText('Delivered').waitFor();
  const { id } = (await pages.stack.accepted()).findLast(({ to }) => to.includes(address));
  await pages.stack.deliver(id, type, data);
}

test('an invitation that met a full mailbox can be repeated, each time, and one that arrived cannot', async () => {
  const [full, fine] = ['full@again.example', 'fine@again.example'];
  let { page, summary } = await invite(full, fine);
  for (const count of [2, 3]) {
    await report(page, full, 'email.bounced', { bounce: { type: 'Transient', subType: 'MailboxFull' } });
    await row(page, full).getByText('Returned as undeliverable').waitFor();
    ({ page, summary } = await invite(fine, full, full));
    assert.equal(summary, '1 invited, 2 invited before, 0 not invited');
    await pages.settledWith(full, count);
  }
  assert.equal((await invite(full)).summary, '0 invited, 1 invited before, 0 not invited');
  await pages.settledWith('@again.example', 4);
});

test('an invitation that was canceled can be repeated', async () => {
  const address = 'called-off@repeat.example';
  const operate = async (path, body = {}) => {
    const { status } = await pages.stack.fetch(`/v1/${path}`, { method: 'POST', token: pages.stack.secrets.operatorToken, body });
    assert.equal(status, 200, path);
  };
  await operate('pauses', { scope: 'invitation', until: new Date(Date.now() + 3_600_000).toISOString(), reason: 'manual' });
  await invite(address);
  const [{ id }] = await pages.stack.sql('SELECT outbox_id AS id FROM invitations WHERE email = ?1', [address]);
  await operate(`intents/${id}/cancel`);
  await operate('pauses/invitation/lift');
  assert.equal((await invite(address)).summary, '1 invited, 0 invited before, 0 not invited');
  await pages.settledWith(address, 1);
});

test('an email that was reported as spam counts as delivered, and is not repeated', async () => {
  const address = 'annoyed@spam.example';
  const { page } = await invite(address);
  const progress = page.getByRole('region', { name: 'Invited to' }).getByRole('status').filter({ hasText: ', 0 under way' });
  await row(page, address).getByText('Delivered').waitFor();
  const before = await progress.innerText();
  await report(page, address, 'email.complained');
  await row(page, address).getByText('reported as spam').waitFor();
  assert.equal(await progress.innerText(), before);
  assert.equal((await invite(address)).summary, '0 invited, 1 invited before, 0 not invited');
});

test('the app gives its news to no other site', async () => {
  const headers = { connection: 'upgrade', upgrade: 'websocket', 'sec-websocket-version': '13', 'sec-websocket-key': btoa('sixteen  letters') };
  assert.equal((await request(`${pages.app.url}/news`, { headers: { ...headers, origin: 'http://127.0.0.1:1' } })).status, 403);
});

test('an empty invitation says at once all that is missing', async () => {
  const page = await pages.visit('/invitations');
  await page.getByRole('button', { name: 'Invite' }).click();
  const problems = page.getByRole('alert').getByRole('listitem');
  await problems.first().waitFor();
  assert.deepEqual((await problems.allInnerTexts()).sort(), ['Colleagues: Please enter at least one address.', 'Your name: Please fill in this field.']);
});

test('the link in an invitation leads to its page, and from there to the form', async () => {
  const page = await pages.visit('/invitations');
  await page.getByLabel('Your name').fill('Grace Hopper');
  await page.getByLabel('Colleagues').fill('Joan Clarke <joan@link.example>');
  await page.getByRole('button', { name: 'Invite' }).click();
  await page.getByText('1 invited, 0 invited before, 0 not invited').waitFor();
  const [{ id }] = await pages.stack.sql("SELECT id FROM invitations WHERE email = 'joan@link.example'");
  await page.goto(`/invitations/${id}`);
  await page.getByRole('heading', { name: 'Joan Clarke, you are invited' }).waitFor();
  assert.ok(!(await page.content()).includes('joan@link.example'));
  await page.getByRole('link', { name: 'Apply for a place' }).click();
  await page.getByRole('heading', { name: 'Apply' }).waitFor();
  assert.equal(await page.getByLabel('Programme').inputValue(), 'Mentoring 2027');
  await page.goto('/invitations/nobody-has-this-one');
  await page.getByRole('heading', { name: 'There is nothing here' }).waitFor();
});

test('the mails that the app sent stand on one page, with the visitor\'s own', async () => {
  const page = await pages.visit('/demo');
  await page.getByLabel('Name').fill('Ada');
  await page.getByLabel('Email').fill('own@demo.example');
  await page.getByRole('button', { name: 'Ask for a demo' }).click();
  await page.getByRole('heading', { name: 'Thank you' }).waitFor();
  await page.getByRole('link', { name: 'Emails' }).click();
  for (const what of ['Your demo request to you', 'Decision: Summer school 2027 to mary@script.example', 'Invitation: Mentoring 2027 to ada@script.example']) {
    await row(page, what).getByText('Delivered').waitFor();
  }
});

test('while the Worker is down, lists say so and what a manager typed stays', async () => {
  const page = await pages.visit('/invitations');
  await page.getByLabel('Your name').fill('Grace Hopper');
  await page.getByLabel('Colleagues').fill('late@down.example');
  await pages.settledWith('late@down.example', 0);
  await pages.stack.killWorker();
  await page.getByRole('button', { name: 'Invite' }).click();
  await page.getByRole('alert').filter({ hasText: 'Please send it again in a minute' }).waitFor();
  assert.equal(await page.getByLabel('Colleagues').inputValue(), 'late@down.example');
  const other = await pages.visit('/applications');
  await other.getByText('This cannot be shown at the moment').waitFor();
  await pages.stack.startWorker();
  await page.getByRole('button', { name: 'Invite' }).click();
  await page.getByText('1 invited, 0 invited before, 0 not invited').waitFor();
  await pages.settledWith('late@down.example', 1);
});
