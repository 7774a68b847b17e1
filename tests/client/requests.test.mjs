// What the client sends: where it sends it, and how it writes what JSON cannot.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import { HandWorld, against, answer, client } from './hand.mjs';

const { createClient, newFormId, letterboxStatements } = client;
const notice = (idempotencyKey, text = 'Good news.') => ({ family: 'notice', idempotencyKey, to: 'ada@example.com', content: { subject: 'Hello', text } });

test('a service binding is called as a method and needs no address', async () => {
  class Binding {
    #calls = 0;

    async fetch(url) {
      this.#calls += 1;
      return Response.json({ id: url, calls: this.#calls });
    }
  }
  const sealpost = createClient({ fetcher: new Binding() }, new HandWorld());
  assert.deepEqual(await sealpost.intent('ntc_12345678'), { id: 'https://sealpost/v1/intents/ntc_12345678', calls: 1 });
  assert.throws(() => createClient({}), TypeError);
  assert.throws(() => createClient({ url: 'mail.example.com' }), TypeError);
});

test('without a token none is sent, as from a browser', async () => {
  const { flows, seen } = against([answer(202, { id: 'x', duplicate: false })], { token: undefined });
  await flows.requestDemo({ id: newFormId(), name: 'Ada', email: 'ada@example.com' });
  assert.deepEqual(seen[0].headers, { 'content-type': 'application/json' });
});

test('a form goes on as the page sent it, without its files', async () => {
  const { flows, seen } = against([answer(202, { id: 'form-0001' })]);
  const form = new FormData();
  for (const [name, value] of [['id', 'form-0001'], ['name', 'Ada'], ['name', 'Grace'], ['message', ''], ['file', new Blob(['x'])]]) form.append(name, value);
  await flows.requestDemo(form);
  assert.equal(seen[0].body, '{"id":"form-0001","name":"Ada","message":""}');
});

test('any number of ids is asked for, a hundred at a time, and none costs nothing', async () => {
  const { sealpost, flows, seen } = against([answer(200, { intents: [{ asked: 'x' }] })]);
  const ids = Array.from({ length: 250 }, (_, number) => `letter-${number}`);
  assert.equal((await sealpost.status(ids)).length, 3);
  assert.deepEqual(seen.map(({ url }) => new URL(url).searchParams.get('ids').split(',').length), [100, 100, 50]);
  assert.deepEqual(await flows.wake([]), []);
  assert.equal(seen.length, 3);
});

test('a part of a list is asked for by what the part before said', async () => {
  const { flows, seen } = against([answer(200, { items: [], next: null })]);
  await flows.applications({ state: 'open', after: null, limit: 10 });
  await flows.invitations('a b&c', { after: '7' });
  assert.deepEqual(seen.map(({ url }) => url.split('/flows')[1]), ['/applications?state=open&limit=10', '/invitations?programmeId=a+b%26c&after=7']);
});

test('a letter is a statement with one intent, and has an id that wake knows', async () => {
  const letters = letterboxStatements([notice('a'), notice('b')]);
  assert.match(letters[0].sql, /^INSERT INTO letterbox \(id, intent, created_at\) VALUES \(\?, \?, \?\) ON CONFLICT \(id\) DO NOTHING$/);
  const [[id, intent, createdAt], [other]] = letters.map(({ args }) => args);
  assert.match(id, /^[0-9a-f-]{36}$/);
  assert.notEqual(id, other);
  assert.deepEqual(JSON.parse(intent), notice('a'));
  assert.ok(Number.isSafeInteger(createdAt));
  const { flows, seen } = against([answer(200, { intents: [] })]);
  await flows.wake([...letters, 'letter-0001']);
  assert.deepEqual(JSON.parse(seen[0].body), { ids: [id, other, 'letter-0001'] });
});

test('the letterbox refuses to replace or cancel, before the commit', () => {
  for (const flag of ['replace', 'cancel']) assert.throws(() => letterboxStatements([{ ...notice('a'), [flag]: true }]), /Use outboxRow/);
});

test('the bytes of a file are written in base64, whatever holds them, and no other bytes are', () => {
  const written = (intent) => JSON.parse(letterboxStatements([intent])[0].args[1]);
  const sent = (content) => written({ attachments: [{ filename: 'a.pdf', content }] }).attachments[0].content;
  const { buffer } = Uint8Array.of(0, 1, 250, 251, 252, 253, 254, 255);
  const views = [new Uint8Array(buffer, 2, 4), Buffer.from(buffer, 2, 4), new DataView(buffer, 2, 4), new Uint16Array(buffer, 2, 2)];
  for (const content of [...views, buffer.slice(2, 6), runInNewContext('Uint8Array.of(250, 251, 252, 253).buffer'), '+vv8/Q==']) assert.equal(sent(content), '+vv8/Q==');
  const large = randomBytes(20 * 2 ** 20);
  assert.ok(sent(large) === large.toString('base64'), '20 MiB are as Node writes them');
  assert.equal(typeof written({ content: { html: Buffer.from('<p>') } }).content.html, 'object', 'the Worker refuses it');
});

test('what JSON cannot say is written right or refused, and never changed into another fact', () => {
  const written = (intent) => letterboxStatements([intent])[0].args[1];
  assert.equal(written({ key: { reference: 2n ** 63n - 1n }, revision: undefined, notBefore: new Date(0) }), '{"key":{"reference":9223372036854775807},"notBefore":"1970-01-01T00:00:00.000Z"}');
  assert.throws(() => written({ key: { reference: 2 ** 53 } }), /bigint/);
  // The first half of an emoji.
  assert.equal(written({ text: '📮'.slice(0, 1) }), '{"text":"\u{fffd}"}');
});
