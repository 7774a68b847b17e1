// The snapshots that need no running Worker, and how a difference is named.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { clientModule, flowsModule } from '../../scripts/lib/client-build.mjs';
import { client } from '../client/hand.mjs';
import { components } from './document.mjs';
import { assertSnapshot, differences, outline } from './snapshots.mjs';

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');

test('the codes, and the status of each refusal, match their snapshot', () => {
  assertSnapshot('codes', JSON.parse(read('../docs/codes.json')));
});

test("the API's schemas match their snapshot", () => {
  const schemas = Object.entries(components.schemas).map(([name, schema]) => [name, outline(schema)]);
  assertSnapshot('schemas', Object.fromEntries(schemas));
});

test("the client's names match their snapshot", async () => {
  const settings = { url: 'http://127.0.0.1:1', db: { prepare() {} } };
  const namesIn = (file, pattern) => read(`../../client/src/${file}.ts`).match(pattern);
  assertSnapshot('client', {
    exports: Object.keys(await import(clientModule)),
    types: [
      ...namesIn('index', /(?<=^export type \{ ).*(?= \})/gm).flatMap((names) => names.split(', ')),
      ...['answers', 'schema'].flatMap((file) => namesIn(file, /(?<=^export (?:type|interface) )\w+/gm)),
    ],
    Client: Object.keys(client.createClient(settings)),
    'sealpost/flows': {
      exports: Object.keys(await import(flowsModule)),
      types: [
        ...namesIn('flows', /(?<=^export type \{)[^}]*/gm).flatMap((names) => names.match(/\w+/g)),
        ...['flows', 'flow-answers'].flatMap((file) => namesIn(file, /(?<=^export (?:type|interface) )\w+/gm)),
      ],
      Flows: Object.keys(client.createFlows(settings)),
    },
    D1Outbox: Object.keys(client.createOutbox(settings)),
  });
});

test('whatever is added, removed or changed is named, and another order is not', () => {
  const stored = { purge: { flags: ['--yes', '--note'], limit: 1000 }, tick: {} };
  assert.deepEqual(differences(stored, { tick: {}, purge: { limit: 1000, flags: ['--note', '--yes'] } }), []);
  assert.deepEqual(differences(stored, { purge: { flags: ['--yes', '--all'], limit: 100 }, pause: {} }), [
    'gone: purge › flags › ["--note"]',
    'gone: purge › limit › 1000',
    'gone: tick › {}',
    'new: purge › flags › ["--all"]',
    'new: purge › limit › 100',
    'new: pause › {}',
  ]);
});

test('an outline shows which members may be absent or null', () => {
  const mails = { type: 'array', items: { $ref: '#/components/schemas/Mail' }, description: 'The newest first.' };
  const schema = { type: 'object', properties: { mails, next: { type: ['string', 'null'] } }, required: ['mails'] };
  assert.deepEqual(outline(schema), { mails: { '[]': 'Mail' }, 'next?': 'string or null' });
});
