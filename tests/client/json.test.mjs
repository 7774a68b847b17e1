// The client writes a value as JSON only if that keeps its meaning.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import { against, answer, client } from './hand.mjs';

const written = (mail) => JSON.parse(client.outboxRow(mail).intent);

test('what JSON would change outside data throws with its field, before any request', async () => {
  class Price {
    #cents = 5;
    get cents() {
      return this.#cents;
    }
  }
  const loop = {};
  loop.self = loop;
  const { sealpost, seen } = against([]);
  for (const [mail, message] of [
    [{ notBefore: new Date('tomorrow') }, 'notBefore is an invalid date'],
    [{ delay: Number.NaN }, 'delay is NaN'],
    [{ key: { id: 1 / 0 } }, 'key.id is Infinity'],
    [{ attachments: Promise.resolve([]) }, 'attachments is a promise'],
    [{ content: { html: Promise.resolve('<p>') } }, 'content.html is a promise'],
    [{ content: { html: () => '<p>' } }, 'content.html is a function'],
    [{ content: { html: Uint8Array.of(60) } }, 'content.html is of the class Uint8Array'],
    [{ attachments: [{ filename: 'a', content: new Blob(['a']) }] }, 'attachments[0].content is of the class Blob'],
    [{ cc: new Set(['a@example.com']) }, 'cc is of the class Set'],
    [{ tags: new Map([['a', 'b']]) }, 'tags is of the class Map'],
    [{ headers: new Headers({ a: 'b' }) }, 'headers is of the class Headers'],
    [{ subject: new Error('a') }, 'subject is of the class Error'],
    [{ secret: { price: new Price() } }, 'secret.price is of the class Price'],
    [{ key: { data: { kind: Symbol('a') } } }, 'key.data.kind is a symbol'],
    [{ tags: { 'ada@example.com': Number.NaN } }, 'tags.* is NaN'],
    [{ data: loop }, 'data.self contains itself'],
    [{ data: Promise.resolve({}) }, 'data is a promise'],
    [{ data: new Map([['a', 'b']]) }, 'data is of the class Map'],
  ]) {
    const names = (prefix) => (error) =>
      error instanceof TypeError && error.message.includes(`because ${prefix}${message}`);
    await assert.rejects(sealpost.send(mail), names(''));
    await assert.rejects(sealpost.recordIntents([{}, mail]), names('intents[1].'));
    assert.throws(() => written(mail), names(''));
  }
  assert.deepEqual(seen, []);
});

test('an unset entry of a list and a method in data are null', () => {
  assert.deepEqual(written({ data: { user: { save() {} } } }), { data: { user: { save: null } } });
  assert.deepEqual(written({ cc: [undefined], bcc: new Array(1) }), { cc: [null], bcc: [null] });
});

test("each mail's data lists the paths of its own unreadable values", async () => {
  const { sealpost, seen } = against([answer(202, { intents: [] })]);
  const row = { toJSON: () => ({ items: [{ 'all sizes': new Set('S') }] }) };
  await sealpost.recordIntents([{ data: row }, { data: { score: Number.NaN, tags: new Set() } }]);
  assert.deepEqual(JSON.parse(seen[0].body).intents, [
    { data: { items: [{ 'all sizes': {} }], 'sealpost:unreadable': ['items.0.all sizes'] } },
    { data: { score: null, tags: {} } },
  ]);
});

test('what JSON keeps is written', () => {
  class User {
    name = 'Ada';
    [Symbol.toStringTag] = 'User';
  }
  const user = new User();
  const data = {
    users: [user, user, null],
    empty: [{}, Object.create(null), runInNewContext('({})'), new (class {})(), { toJSON: () => null }],
    boxed: Object.assign(Object('<p>'), { isEscaped: true }),
    link: new URL('https://example.com/a'),
    blobs: [Uint8Array.of(1), new ArrayBuffer(1)],
    list: Object.assign(new User(), { *[Symbol.iterator]() {} }),
    absent: undefined,
    attachments: [{ filename: 'a.txt', text: 'for the template' }],
  };
  assert.deepEqual(written({ data }).data, JSON.parse(JSON.stringify(data)));
});

test("an attachment's text is sent as its UTF-8 bytes, even if it looks like base64", () => {
  for (const text of ['SGk=', 'Größe;€\r\n', 'ABCD1234\n'.repeat(10_000)]) {
    const { attachments } = written({ attachments: [{ filename: 'a.txt', text }] });
    assert.deepEqual(attachments, [{ filename: 'a.txt', content: Buffer.from(text).toString('base64') }]);
  }
});
