// Tests docs/openapi.json from a user's side: a generated client works, and the Worker enforces the documented
// constraints. Separately, calls.mjs validates every response and accepted request of the contract tests.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { nodeModule, pinnedNode } from '../../npm/lib/paths.mjs';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { call, settled } from './calls.mjs';
import { DOCUMENT, misfits, resolved, routes } from './document.mjs';
import { isObject, stack } from './stack.mjs';

const GENERATED = join(import.meta.dirname, 'generated');

/**
 * Form fields that the Worker ignores unless they are strings, so a wrong type still gets a 202. That status also
 * proves that the parser recognises the field, because unknown fields are refused.
 */
const TEXT_OR_IGNORED = ['leaveEmpty', 'redirectTo', 'turnstileToken', 'cf-turnstile-response', '_charset_'];

/** The same holds for these fields of an intent, which come from a visitor's browser and must not cost a mail. */
const READ_OR_LEFT_OUT = ['locale', 'timeZone'];

/** Resolves a schema to its last `anyOf` alternative other than null. Every optional field allows null. */
function lastAlternative(schema) {
  const alternatives = resolved(schema).anyOf?.filter(({ type }) => type !== 'null');
  return alternatives ? lastAlternative(alternatives.at(-1)) : resolved(schema);
}

/**
 * Yields `[field name, changed value]` for each way to violate one constraint of a schema. `value` is a valid value to
 * start from, or undefined, and `name` is the field that holds it.
 *
 * For `{ tag: 'a' }`, where `tag` is required and has at most 2 characters, the changed values are
 * `{ tag: undefined }`, `{ tag: 0.5 }` and `{ tag: 'xxx' }`.
 */
function* violations(schema, value, name) {
  const {
    properties = {},
    required = [],
    items,
    maxItems,
    maxLength,
    maximum,
    maxProperties,
    enum: allowedValues,
  } = lastAlternative(schema);
  /** Builds a list with one item more than the limit `count`. */
  const oneMoreThan = (count, make) => Array.from({ length: count + 1 }, (_, index) => make(index));
  // A value of the wrong type must cause an error, which proves that the parser reads the field. 0.5 serves for all
  // but three fields: a numeric subject or file name becomes text, and a bad content type is dropped.
  const wronglyTyped = ['subject', 'filename'].includes(name) ? {} : 0.5;
  if (name && !['content_type', 'contentType'].includes(name)) yield [name, wronglyTyped];
  if (allowedValues) yield [name, 'other'];
  if (maxLength) yield [name, 'x'.repeat(maxLength + 1)];
  if (maximum) yield [name, maximum + 1];
  if (maxProperties) yield [name, Object.fromEntries(oneMoreThan(maxProperties, (index) => [`x${index}`, 'x']))];
  if (maxItems) yield [name, oneMoreThan(maxItems, (index) => value?.[0] ?? `x${index}@example.org`)];
  if (items && typeof value?.[0] === 'object')
    for (const [violatedField, item] of violations(items, value[0])) yield [violatedField, [item]];
  if (typeof value !== 'object') return;
  for (const field of required) yield [field, { ...value, [field]: undefined }];
  for (const [field, fieldSchema] of Object.entries(properties)) {
    for (const [violatedField, changed] of violations(fieldSchema, value[field], field))
      yield [violatedField, { ...value, [field]: changed }];
  }
}

// These tests do not depend on the database, so they are not repeated on the Durable Object.
if (!isObject)
  describe('the OpenAPI document', () => {
    test('a client that is generated from it sends mails', async (context) => {
      const folder = mkdtempSync(join(tmpdir(), 'sealpost-generated-'));
      context.after(() => rmSync(folder, { recursive: true }));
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
      const { ids, errorCode } = await send(
        stack.settings.workerUrl,
        stack.secrets.producerToken,
        'generated@example.org',
      );
      // `send` submits two valid mails, and a third without a recipient.
      assert.deepEqual(await settled(ids), ['sent', 'sent']);
      assert.equal(errorCode, 'required');
    });

    // Each route's example is sent as it is, and then once for each violation. A violation must get a 422 that names
    // the field. The code `field_unknown` does not count: it means that the document has a field that the Worker lacks.
    test('the Worker accepts its examples, reads every field, and refuses each violated constraint', async () => {
      const callAsApp = (request, body) => call(request, body, { as: 'producer' });
      // Create an application and a scheduled mail, whose ids fill the `{id}` in routes.
      const application = await callAsApp('POST /v1/flows/applications', {
        id: randomUUID(),
        name: 'Ada',
        email: 'document@example.org',
        programme: 'Tea',
      });
      const email = await callAsApp('POST /emails', {
        to: 'document@example.org',
        subject: 'Later',
        text: 'Good news.',
        scheduled_at: 'in 1 day',
      });
      const failures = [];
      const testedRoutes = [];
      for (const { name, described } of routes) {
        const schema = described.requestBody?.content['application/json']?.schema;
        const [example] = (schema && resolved(schema).examples) ?? [];
        if (!example) continue;
        testedRoutes.push(name);
        const request = name.replace('{id}', (name.includes('/emails') ? email : application).body.id);
        const accepted = await callAsApp(request, example);
        if (accepted.status >= 300) failures.push(`${name}: ${JSON.stringify(accepted.body)}`);
        for (const [field = '', body] of violations(schema, withAttachment(name, example))) {
          // `/emails` accepts a `secret` of any type.
          if (field === 'secret' && name.includes('/emails')) continue;
          // Only a family with a template accepts a `subject` outside `content`.
          if (body?.intents?.[0]?.subject) body.intents[0].family = 'invitation';
          const isLeftOut = body?.intents && READ_OR_LEFT_OUT.includes(field);
          // An accepted request must fit the document, which asks for a string.
          if (isLeftOut) body.intents[0][field] = 'Etc/Unknown';
          const { status, body: response } = await callAsApp(request, body);
          // Errors in Resend's format have only a message, so look for the field's name there.
          const errors = response.errors ?? [{ path: response.message }];
          // `inline_content_id` is an alias of `content_id`, so an error may use the shorter name.
          const namesField = errors.some(
            ({ path, code }) => path?.includes(field.replace('inline_', '')) && code !== 'field_unknown',
          );
          const isIgnored = TEXT_OR_IGNORED.includes(field) || isLeftOut;
          const isExpected = isIgnored ? status === 202 : status === 422 && namesField;
          if (!isExpected) failures.push(`${name}, ${field}: ${status} ${JSON.stringify(errors)}`);
        }
      }
      await callAsApp(`POST /emails/${email.body.id}/cancel`);
      assert.deepEqual(failures, []);
      assert.ok(testedRoutes.includes('POST /v1/intents'));
    });

    test('validation fails for a response with a missing or extra field, a wrong type or a wrong status', async () => {
      const response = await call('GET /v1/queues/main/stats');
      const { dead, ...withoutDead } = response.body;
      const bodies = [withoutDead, { ...withoutDead, dead: { ...dead, colour: 1 } }, { ...response.body, ready: '1' }];
      // `misfits` lists how a response violates the document. Each change must cause exactly one violation.
      for (const change of [{ status: 201 }, { status: 404 }, ...bodies.map((body) => ({ body }))]) {
        assert.equal(
          misfits('GET /v1/queues/main/stats', undefined, { ...response, ...change }).length,
          1,
          JSON.stringify(change),
        );
      }
    });
  });

/** Adds an attachment to a route's example, so that the fields of attachments are tested too. */
function withAttachment(name, example) {
  const attachments = [{ filename: 'note.txt', content: 'SGk=' }];
  if (name === 'POST /emails') return { ...example, attachments };
  return name === 'POST /v1/intents'
    ? { intents: [{ ...example.intents[0], family: 'report', attachments }] }
    : example;
}
