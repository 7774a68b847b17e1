// Tests what the compiler says about an app's emails. tests/contract/client/intents.ts has more that it takes and refuses.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { nodeModule, pinnedNode } from '../../npm/lib/paths.mjs';
import { run } from '../../npm/lib/run.mjs';
import { buildClient, clientModule } from '../../scripts/lib/client-build.mjs';

await buildClient();

const APP = `import { createClient, createOutbox, outboxRow, statusByKey, type KeyState, type MailKey, type Intent, type OutboxMail, type FamilyName } from ${JSON.stringify(clientModule)};
declare module ${JSON.stringify(clientModule)} {
  interface Families { sign_in: { key: { id: string }; data: {}; secret: { code: string } } }
}
const [{ send }, { statement }] = [createClient({}), createOutbox({} as never)];
const [to, content] = ['ada@example.com', { subject: 'Hello', text: 'Hi.' }];
const data = { programme: 'Mentoring', inviterName: 'Grace', acceptUrl: 'https://example.com' };
const outbox = createOutbox({} as never);
declare const [intent, mail, key, isLate]: [Intent, OutboxMail, MailKey, boolean];
`;

/** Returns the compiler's errors for these lines of an app. */
async function errorsOf(context, lines) {
  const cwd = mkdtempSync(join(tmpdir(), 'sealpost-types-'));
  context.after(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'app.mts'), APP + lines.join('\n'));
  const options = ['--noEmit', '--strict', '--module', 'nodenext', 'app.mts'];
  const { stdout, stderr } = await run(pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), ...options], { cwd });
  return (stdout + stderr).split(/^(?=\S)/m).filter(Boolean);
}

test('a misspelt field gives one short error that names it', async (context) => {
  const cases = [
    ['notbefore', "family: 'notice', idempotencyKey: 7, to, content, notbefore: new Date()"],
    ['idempotencykey', "family: 'notice', idempotencykey: 7, to, content"],
    ['too', "family: 'invitation', idempotencyKey: 7, too: to, data"],
    ['subjet', "family: 'notice', idempotencyKey: 7, to, content: { subjet: 'Hello' }"],
    ['nte', "family: 'invitation', idempotencyKey: 7, to, data: { ...data, nte: 'Do come.' }"],
    ['invitationID', "family: 'invitation', key: { invitationID: 7 }, to, data"],
    ['cancle', "family: 'invitation', idempotencyKey: 7, cancle: true"],
    ['replce', '...intent, replce: true'],
  ].flatMap(([field, fields]) => ['send', 'outboxRow', 'statement'].map((call) => [field, `${call}({ ${fields} });`]));
  for (const [field, fields] of [
    ['famly', "famly: 'notice', idempotencyKey: 7"],
    ['idempotencykey', "family: 'notice', idempotencykey: 7"],
    ['revison', "family: 'notice', idempotencyKey: 7, revison: 1"],
    ['ID', "family: 'sign_in', key: { ID: '7' }"],
  ]) {
    for (const asked of [`{ ${fields} }`, `[key, { ${fields} }]`])
      cases.push([field, `statusByKey(outbox, ${asked});`], [field, `outbox.statusByKey(${asked});`]);
  }
  const errors = await errorsOf(
    context,
    cases.map(([, line]) => line),
  );
  assert.equal(errors.length, cases.length, errors.join(''));
  for (const [at, [field]] of cases.entries())
    assert.ok(errors[at].includes(`'${field}' does not exist`) && errors[at].length < 450, errors[at]);
});

test('one key has one state, and a list has a list', async (context) => {
  const lines = [
    "const one: KeyState = await statusByKey(outbox, { family: 'sign_in', key: { id: '7' } });",
    "const two: KeyState[] = await statusByKey(outbox, [key, { family: 'notice', idempotencyKey: 7 }]);",
    "const mapped: KeyState[] = await statusByKey(outbox, [7].map((id) => ({ family: 'notice', idempotencyKey: id })));",
    'const whole: KeyState = await statusByKey(createClient({}), intent);',
    'const frozen: KeyState[] = await outbox.statusByKey([intent] as const);',
    'const none: KeyState[] = await statusByKey(outbox, []);',
    "const untyped: KeyState = await statusByKey(outbox, JSON.parse('{}'));",
    'const statusOf = async <Key extends MailKey>(own: Key) => (await statusByKey(outbox, own)).status;',
    '// @ts-expect-error\n(await statusByKey(outbox, [key])).status;',
    '// @ts-expect-error\n(await statusByKey(outbox, key)).length;',
    '// @ts-expect-error\n(await statusByKey(outbox, isLate ? key : [key])).length;',
    "// @ts-expect-error\nstatusByKey(outbox, [{ family: 'unknown', idempotencyKey: 7 }]);",
  ];
  assert.deepEqual(await errorsOf(context, lines), []);
});

test('replacements, cancellations and revisions that repeat a secret compile, and wrong ones do not', async (context) => {
  const right = [
    'send({ ...intent, replace: true });',
    'outboxRow({ ...mail, replace: true, cancel: isLate });',
    "statement({ family: 'invitation', key: { invitationId: 7 }, cancel: true });",
    "send({ family: 'sign_in', idempotencyKey: 7, to, data: {}, revision: 1 });",
    "outboxRow({ family: 'sign_in', to, data: {}, secret: { code: '482913' } });",
    'const recipientOf = <Name extends FamilyName>(email: Intent<Name>) => email.to;',
  ];
  const wrong = [
    'send({ ...intent, cancel: true });',
    "outboxRow({ family: 'invitation', cancel: true });",
    "outboxRow({ family: 'invitation', idempotencyKey: 7, cancel: isLate });",
    "outboxRow({ ...mail, replace: 'yes' });",
    "send({ family: 'sign_in', idempotencyKey: 7, to, data: {} });",
  ];
  assert.deepEqual(await errorsOf(context, [...right, ...wrong.map((line) => `// @ts-expect-error\n${line}`)]), []);
});
