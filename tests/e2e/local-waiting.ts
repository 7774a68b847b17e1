// A scenario shared by the tests of `sealpost dev` and of the Vite plugin: a developer sees reminders in the local
// inbox without waiting for them.
import assert from 'node:assert/strict';

const ADA = 'ada+waiting@example.com';
const DAY_MS = 86_400_000;

/** Runs the scenario, given the stack's dev.json. */
export async function sendWaitingMails({ workerUrl, inboxUrl, producerToken, operatorToken }: Record<string, string>) {
  async function post(path: string, body: object, token = producerToken) {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const response = await fetch(workerUrl + path, { method: 'POST', headers, body: JSON.stringify(body) });
    const text = await response.text();
    assert.ok(response.ok, text);
    return JSON.parse(text);
  }
  const inDays = (days: number) => new Date(Math.floor(Date.now() / DAY_MS + 1 + days) * DAY_MS);
  async function schedule(key: string, subject: string, notBefore: Date, more = {}): Promise<string> {
    const mail = { family: 'notice', idempotencyKey: `waiting-${key}`, to: `Ada <${ADA}>`, notBefore, ...more };
    return (await post('/v1/intents', { intents: [{ ...mail, content: { subject, text: 'Hello.' } }] })).intents[0].id;
  }
  async function ask(path: string, method = 'GET') {
    const response = await fetch(inboxUrl + path, { method });
    return { code: response.status, body: JSON.parse(await response.text()) };
  }
  const subjects = async (list: string) =>
    (await ask(`_/${list}?to=${ADA}`)).body.map(({ subject }: { subject: string }) => subject);
  const send = (id: string) => ask(`_/waiting/${id}/send`, 'POST');

  const awaited = ask(`_/waiting?to=${ADA.toUpperCase()}&subject=monday&waitMs=60000`);
  const dueAt = inDays(2);
  const monday = await schedule('booking', 'Monday', dueAt);
  const [listed] = (await awaited).body;
  const people = { to: [`Ada <${ADA}>`], cc: [], bcc: [] };
  assert.deepEqual(
    { ...listed, dueAt: new Date(listed.dueAt) },
    { id: monday, family: 'notice', ...people, subject: 'Monday', dueAt, reason: 'scheduled' },
  );

  const invitation = await schedule('invitation', 'Invitation', inDays(1));
  assert.deepEqual(await subjects('waiting'), ['Invitation', 'Monday']);
  const tuesday = await schedule('booking', 'Tuesday <b>', inDays(3), { replace: true, notAfter: inDays(4) });
  await post(`/v1/intents/${invitation}/cancel`, {});
  assert.deepEqual(await subjects('waiting'), ['Tuesday <b>']);
  for (const id of [monday, invitation]) {
    const { code, body } = await send(id);
    assert.deepEqual([code, body.status], [409, 'canceled']);
  }
  assert.equal((await send('ntc_unknown')).code, 404);
  assert.equal((await ask('_/waiting?too=ada')).code, 400);

  const page = await (await fetch(`${inboxUrl}?waiting=all`)).text();
  assert.ok(page.includes('Tuesday &#60;b&#62;') && page.includes(`action="/inbox/${tuesday}/send`));
  const pressed = await fetch(`${inboxUrl}inbox/${tuesday}/send`, { method: 'POST' });
  assert.match(await pressed.text(), /<h1 dir="auto">Tuesday/);
  assert.deepEqual(await send(tuesday), { code: 200, body: { id: tuesday, status: 'sent' } });
  assert.deepEqual([await subjects('waiting'), await subjects('mails')], [[], ['Tuesday <b>']]);

  // A pause still holds, and the inbox says so.
  const paused = await schedule('paused', 'Paused', inDays(1));
  await post('/v1/pauses', { scope: 'notice', reason: 'manual', until: new Date(Date.now() + 600_000) }, operatorToken);
  const { code, body } = await send(paused);
  assert.deepEqual([code, await subjects('waiting')], [409, ['Paused']]);
  assert.match(body.error, /pause/i);
  assert.match(await (await fetch(inboxUrl as string)).text(), /Not sent\. .*pause/i);
  await post('/v1/pauses/notice/lift', {}, operatorToken);
  assert.equal((await send(paused)).code, 200);
}
