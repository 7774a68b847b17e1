// The client package as an app takes it: packed from its folder, compiled against, and used with the running stack.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { after, before, describe, test } from 'node:test';
import { createClient as openDatabase } from '@libsql/client';
import { nodeModule, pinnedNode, root } from '../../npm/lib/paths.mjs';
import { run } from '../../npm/lib/run.mjs';
import { resultOf, stories } from '../client/stories.mjs';
import { freePort } from '../e2e/ports.mjs';
import { startRuntime } from '../e2e/runtime.mjs';
import { failure, program } from './client/program.ts';
import { call } from './calls.mjs';
import { drained, isObject, stack } from './stack.mjs';

/** An app that is a Worker: it mails the body of its request as a file. */
const APP = `import { createClient } from './index.js';
export default {
  async fetch(request, { SETTINGS, INTENT }) {
    const attachments = [{ filename: 'invoice.pdf', content: await request.arrayBuffer() }];
    return Response.json(await createClient(SETTINGS).recordIntents([{ ...INTENT, attachments }]));
  },
};`;

describe('the client package', () => {
  let folder;
  let client;
  let settings;
  before(async () => {
    // In there, because the package is built with this repository's compiler. Without `dist`, as in a fresh clone.
    folder = mkdtempSync(nodeModule('.packed-'));
    const built = join(root, 'client', 'dist');
    cpSync(join(root, 'client'), join(folder, 'client'), { recursive: true, filter: (path) => path !== built });
    await must('npm', ['pack', './client', '--loglevel=error']);
    await must('tar', ['xzf', readdirSync(folder).find((name) => name.endsWith('.tgz'))]);
    const { exports } = JSON.parse(readFileSync(join(folder, 'package', 'package.json'), 'utf8'));
    const load = (name) => import(pathToFileURL(join(folder, 'package', exports[name].default)));
    client = { ...(await load('.')), ...(await load('./flows')) };
    settings = { url: stack.settings.workerUrl, token: stack.secrets.producerToken };
  });
  after(() => rmSync(folder, { recursive: true }));

  /** Runs a program in the folder, and fails with what it said. */
  async function must(program, args) {
    const { code, stdout, stderr } = await run(program, args, { cwd: folder });
    assert.equal(code, 0, stdout + stderr);
  }

  /** Fails with what the compiler says about these files; texts are written into files first. */
  async function compile(files) {
    const paths = files.map((file, number) => {
      if (!file.includes('\n')) return join(import.meta.dirname, 'client', file);
      const path = join(folder, `program-${number}.ts`);
      writeFileSync(path, file);
      return path;
    });
    // The README imports the client from `sealpost`, which has the same one.
    const [types, flows] = ['index', 'flows'].map((name) => [join(folder, 'package', 'dist', `${name}.d.ts`)]);
    const compilerOptions = {
      noEmit: true, strict: true, skipLibCheck: true, target: 'es2024', lib: ['es2024', 'dom', 'dom.iterable'], types: [], module: 'nodenext',
      paths: { sealpost: types, 'sealpost-client': types, 'sealpost/flows': flows, 'sealpost-client/flows': flows },
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: paths }));
    await must(pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), '--project', folder]);
  }

  /** Fails unless each `[call, answer]` has the members of the call's type, and no other. */
  async function haveTheirTypes(answers) {
    const lines = answers.map(([call, answer]) => `((): Awaited<ReturnType<(Client & Flows)['${call}']>> => (${JSON.stringify(answer)}))();`);
    await compile([`import type { Client } from 'sealpost-client';\nimport type { Flows } from 'sealpost-client/flows';\n${lines.join('\n')}`]);
  }

  // The program writes into the letterbox.
  if (!isObject) test('a program that uses every function runs, and the types of the answers have each member that came, and no other', async () => {
    const database = openDatabase({ url: stack.settings.databaseUrl, authToken: stack.secrets.databaseToken });
    const { answers, isMoving, refused } = await program(client, settings, (letters) => database.batch(letters, 'write'));
    database.close();
    assert.deepEqual([isMoving, refused], [true, 'address_at_missing']);
    assert.deepEqual(answers.recordIntents.map((receipt) => [receipt.duplicate, receipt.status]), [[false, 'pending'], [false, 'pending']]);
    const families = [answers.requestDemo, answers.pledge, answers.apply].map((form) => form.mails.map((mail) => mail.family));
    assert.deepEqual(families, [['demo_request_visitor', 'demo_request_team'], ['pledge_receipt'], []]);
    assert.deepEqual([answers.decide.decision, answers.application.decision, answers.applications.items[0].id], ['accepted', 'accepted', answers.apply.id]);
    assert.deepEqual([answers.invite.invited, answers.invite.refused, answers.invitation.email], [1, 1, 'client-joan@example.org']);
    assert.deepEqual([answers.invitations.items.length, answers.renewalNotices.length, answers.status.length], [1, 1, 2]);
    assert.deepEqual([answers.wake[0].family, answers.intent.status, answers.cancel.canceled], ['notice', 'pending', true]);
    // Answers of other kinds are recorded: duplicates, refused colleagues, letters that wait.
    const steps = stories().flatMap((story) => story.steps).filter((step) => step.answer?.status < 300);
    const recorded = steps.map(({ call: [call], answer }) => [call, resultOf(call, answer.body)]);
    const all = [...Object.entries(answers), ...recorded];
    await haveTheirTypes(all);
  });

  test('the bytes of a file are the same from a Worker, in a replay and in a letter', async (context) => {
    const pdf = randomBytes(2 ** 20);
    const people = { to: ['client-ada@example.org', 'client-alan@example.org'], cc: 'client-joan@example.org', bcc: [{ email: 'client-rosa@example.org' }] };
    const intent = { family: 'report', idempotencyKey: 'client-invoice', ...people, content: { subject: 'Invoice', text: 'Attached.' } };
    const main = join(folder, 'package', 'dist', 'app.js');
    writeFileSync(main, APP);
    const port = await freePort();
    const variables = { SETTINGS: settings, INTENT: intent };
    const app = await startRuntime({ home: join(stack.home, 'app'), name: 'app', config: join(root, 'wrangler.toml'), main, port, variables });
    context.after(() => app.stop());
    const [{ id }] = await (await fetch(`http://127.0.0.1:${port}/`, { method: 'POST', body: pdf })).json();

    // With other bytes, the same fact would count as changed.
    const withFile = (content) => ({ ...intent, attachments: [{ filename: 'invoice.pdf', content }] });
    const sealpost = client.createClient(settings);
    const backlog = { batch: 'client-backlog', intents: [pdf.toString('base64'), pdf, pdf.subarray(1)].map(withFile) };
    const [forecast, replay] = [await sealpost.forecast(backlog), await sealpost.replay(backlog)];
    assert.deepEqual([forecast.known.count, replay.intents.map((each) => [each.id, each.outcome])], [2, [[id, 'known'], [id, 'known'], [id, 'changed']]]);
    const flows = client.createFlows(settings);
    const letters = client.letterboxStatements([withFile(pdf)]);
    if (isObject) await assert.rejects(flows.wake(letters), { code: 'no_letterbox' });
    else {
      await stack.sql(letters[0].sql, letters[0].args);
      assert.equal((await flows.wake(letters))[0].id, id);
    }

    const story = await sealpost.intent(id);
    assert.deepEqual([story.recipients, story.recipientsLeftOut], [4, 0]);
    await haveTheirTypes(Object.entries({ forecast, replay, intent: story }));
  });

  test('send says that a mail waits while its family is paused', async (context) => {
    const note = 'A test of the client.';
    await call('POST /v1/pauses', { scope: 'report_test', until: new Date(Date.now() + 3_600_000), reason: 'manual', note });
    context.after(() => call('POST /v1/pauses/report_test/lift', { note }));
    const { send, cancel } = client.createClient(settings);
    const mail = { family: 'report_test', idempotencyKey: 'client-paused', to: 'client-ada@example.org', content: { subject: 'Later', text: 'Hello.' } };
    const { id, outcome, reason } = await send(mail);
    await drained();
    const repeated = await send(mail);
    await cancel(id);
    assert.deepEqual([outcome, reason, repeated.outcome, repeated.reason], ['waiting', 'paused', 'waiting', 'paused']);
  });

  test('the last send with replace wins, and an equal or late one returns its email', async () => {
    const { send, status, cancel } = client.createClient(settings);
    const mail = { family: 'notice', idempotencyKey: 'client-moved', to: 'client-ada@example.org', notBefore: new Date(Date.now() + 86_400_000), replace: true };
    const on = (subject, more) => send({ ...mail, content: { subject, text: 'See you.' }, ...more });
    const before = Date.now() - 1;
    const [monday, tuesday, equal, late] = [await on('Monday'), await on('Tuesday'), await on('Tuesday'), await on('Sunday', { requestedAt: before })];
    const [{ status: ended }] = await status([monday.id]);
    await cancel(tuesday.id);
    assert.deepEqual([ended, tuesday.duplicate], ['canceled', false]);
    for (const { id, duplicate, outcome, reason } of [equal, late]) assert.deepEqual([id, duplicate, outcome, reason], [tuesday.id, true, 'waiting', 'scheduled']);
  });

  test('an error says what was wrong, and not to whom', async () => {
    assert.deepEqual(await failure(client, settings), {
      status: 422, code: 'intents_invalid', fields: [['/intents/0/to', 'address_at_missing', 'string']], mayHaveHappened: false, detail: 'string',
    });
  });

  if (!isObject) test('the types take right programs and refuse wrong ones, and those of the README compile', async () => {
    const readme = [...readFileSync(join(root, 'client', 'README.md'), 'utf8').matchAll(/```ts\n(import .*?)```/gs)].map(([, text]) => text);
    assert.ok(readme.length > 1, 'there are programs');
    const sealpost = "declare const sealpost: import('sealpost-client').Client;\n";
    await compile(['program.ts', 'intents.ts', ...readme.map((text) => (text.includes('const sealpost') ? '' : sealpost) + text)]);
  });
});
