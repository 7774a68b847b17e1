// docs/openapi.json as its readers use it. That every answer fits it, and every request that the Worker takes, is checked for all
// tests of this folder in calls.mjs.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { nodeModule, pinnedNode } from '../../npm/lib/paths.mjs';
import { mustRun } from '../../npm/lib/run.mjs';
import { call, settled } from './calls.mjs';
import { DOCUMENT, misfits, resolved, routes } from './document.mjs';
import { isObject, stack } from './stack.mjs';

const GENERATED = join(import.meta.dirname, 'generated');

/** Members of a form that count only where they are text. One that the parser did not know would be refused. */
const TEXT_OR_IGNORED = ['leaveEmpty', 'redirectTo', 'turnstileToken', 'cf-turnstile-response', '_charset_'];

/** A schema without the choice of null, which every optional member has; of several forms, the last. */
function formOf(schema) {
  const forms = resolved(schema).anyOf?.filter(({ type }) => type !== 'null');
  return forms ? formOf(forms.at(-1)) : resolved(schema);
}

/** Each way to break one rule of a schema, as `[the member's name, the changed value]`. `value` fits the schema, or is not there. */
function* breaches(schema, value, name) {
  const {
    properties = {},
    required = [],
    items,
    maxItems,
    maxLength,
    maximum,
    maxProperties,
    enum: words,
  } = formOf(schema);
  const many = (count, make) => Array.from({ length: count + 1 }, (_, index) => make(index));
  // No member takes a fraction. A parser that does not know the member would ignore it, or call it unknown.
  // Only `/emails` mends it: as a subject or a file's name it is text, and a `content_type` that is none is left out.
  if (name && name !== 'content_type') yield [name, ['subject', 'filename'].includes(name) ? {} : 0.5];
  if (words) yield [name, 'other'];
  if (maxLength) yield [name, 'x'.repeat(maxLength + 1)];
  if (maximum) yield [name, maximum + 1];
  if (maxProperties) yield [name, Object.fromEntries(many(maxProperties, (index) => [`x${index}`, 'x']))];
  if (maxItems) yield [name, many(maxItems, (index) => value?.[0] ?? `x${index}@example.org`)];
  if (items && typeof value?.[0] === 'object')
    for (const [inner, item] of breaches(items, value[0])) yield [inner, [item]];
  if (typeof value !== 'object') return;
  for (const member of required) yield [member, { ...value, [member]: undefined }];
  for (const [member, rules] of Object.entries(properties)) {
    for (const [inner, changed] of breaches(rules, value[member], member))
      yield [inner, { ...value, [member]: changed }];
  }
}

if (!isObject)
  describe('the OpenAPI document', () => {
    test('a client that is generated from it sends mails', async (t) => {
      const folder = mkdtempSync(join(tmpdir(), 'sealpost-generated-'));
      t.after(() => rmSync(folder, { recursive: true }));
      const types = join(folder, 'api.d.ts');
      await mustRun('openapi-typescript', pinnedNode, [
        join(GENERATED, 'node_modules', 'openapi-typescript', 'bin', 'cli.js'),
        DOCUMENT,
        '--output',
        types,
      ]);
      const compilerOptions = {
        noEmit: true,
        strict: true,
        target: 'es2024',
        types: [],
        module: 'nodenext',
        paths: { 'sealpost-api': [types] },
      };
      writeFileSync(
        join(folder, 'tsconfig.json'),
        JSON.stringify({ compilerOptions, files: [join(GENERATED, 'send.ts')] }),
      );
      await mustRun('tsc', pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), '--project', folder]);
      const { send } = await import('./generated/send.ts');
      const { ids, refused } = await send(
        stack.settings.workerUrl,
        stack.secrets.producerToken,
        'generated@example.org',
      );
      assert.deepEqual([await settled(ids), refused], [['sent', 'sent'], 'required']);
    });

    test('the parsers take its examples, know each member, and refuse what breaks a rule', async () => {
      const producer = (request, body) => call(request, body, { as: 'producer' });
      const application = await producer('POST /v1/flows/applications', {
        id: randomUUID(),
        name: 'Ada',
        email: 'document@example.org',
        programme: 'Tea',
      });
      const email = await producer('POST /emails', {
        to: 'document@example.org',
        subject: 'Later',
        text: 'Good news.',
        scheduled_at: 'in 1 day',
      });
      const wrong = [];
      const tried = [];
      for (const { name, described } of routes) {
        const schema = described.requestBody?.content['application/json']?.schema;
        const [example] = (schema && resolved(schema).examples) ?? [];
        if (!example) continue;
        tried.push(name);
        const request = name.replace('{id}', (name.includes('/emails') ? email : application).body.id);
        const taken = await producer(request, example);
        if (taken.status >= 300) wrong.push(`${name}: ${JSON.stringify(taken.body)}`);
        for (const [member = '', body] of breaches(schema, withParts(name, example))) {
          // `/emails` takes a secret of any shape, as it does a `content_type`.
          if (member === 'secret' && name.includes('/emails')) continue;
          // Only a family with a template knows a subject outside of the content.
          if (body?.intents?.[0]?.subject) body.intents[0].family = 'invitation';
          const { status, body: answer } = await producer(request, body);
          // Resend's shape has only a message.
          const errors = answer.errors ?? [{ path: answer.message }];
          const isNamed = errors.some(
            ({ path, code }) => path?.includes(member.replace('inline_', '')) && code !== 'field_unknown',
          );
          const isRight = TEXT_OR_IGNORED.includes(member) ? status === 202 : status === 422 && isNamed;
          if (!isRight) wrong.push(`${name}, ${member}: ${status} ${JSON.stringify(errors)}`);
        }
      }
      await producer(`POST /emails/${email.body.id}/cancel`);
      assert.deepEqual(wrong, []);
      assert.ok(tried.includes('POST /v1/intents'));
    });

    test('an answer with another member, type or status does not pass', async () => {
      const answer = await call('GET /v1/queues/main/stats');
      const { dead, ...without } = answer.body;
      const bodies = [without, { ...without, dead: { ...dead, colour: 1 } }, { ...answer.body, ready: '1' }];
      for (const change of [{ status: 201 }, { status: 404 }, ...bodies.map((body) => ({ body }))]) {
        assert.equal(
          misfits('GET /v1/queues/main/stats', undefined, { ...answer, ...change }).length,
          1,
          JSON.stringify(change),
        );
      }
    });
  });

/** An example with a file, so that the members of files are tried, too. */
function withParts(name, example) {
  const attachments = [{ filename: 'note.txt', content: 'SGk=' }];
  if (name === 'POST /emails') return { ...example, attachments };
  return name === 'POST /v1/intents'
    ? { intents: [{ ...example.intents[0], family: 'report', attachments }] }
    : example;
}
