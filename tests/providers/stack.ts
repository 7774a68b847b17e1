// One running stack for the files of a process, and the steps that they take. Each test names its provider with `stack.configure`.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, afterEach } from 'node:test';
import { record, STEADY } from '../e2e/checks.mjs';
import { startStack, until } from '../e2e/harness.mjs';

/** What the tests read of `GET /v1/intents/{id}`. */
export interface Story {
  id: string;
  status: string;
  cause: string;
  lastError: string | null;
  attempts: { closedAt: string | null }[];
}

const BUSY = ['pending', 'enqueued', 'processing'];

export const stack = await startStack({ vars: { ...STEADY, PAUSE_MS: 600_000 }, consumer: { maxBatchTimeout: 0.02 } });

after(() => stack.stop());

// What a test leaves waiting or paused would run into the next one.
afterEach(async () => {
  await operator('/v1/queues/main/purge', { scope: 'pending', note: 'The test has ended.' });
  // A pause that is lifted would stay until its probe.
  await stack.sql('DELETE FROM pauses');
  await stack.sql('DELETE FROM outbox_streaks');
});

export const soon = <T>(check: () => T | Promise<T>, what: string): Promise<T> => until(check, { what, pollMs: 25 });

/** Asks as an operator; with a body it is an order. */
export async function operator(path: string, body?: object) {
  const answer = await stack.fetch(path, { method: body ? 'POST' : 'GET', token: stack.secrets.operatorToken, body });
  assert.ok(answer.status === 200 || path === '/health', `${path}: ${JSON.stringify(answer.body)}`);
  return answer.body;
}

export const somebody = (): string => `${randomUUID()}@example.org`;

export function mail(more: object = {}) {
  return {
    family: 'report',
    idempotencyKey: randomUUID(),
    to: somebody(),
    content: { subject: 'Hello', text: 'Good news.' },
    ...more,
  };
}

function reaches(id: string, what: string, isThere: (story: Story) => boolean): Promise<Story> {
  return soon(async () => {
    const story = await stack.intent(id);
    if (isThere(story)) return story;
    throw new Error(JSON.stringify(story));
  }, what);
}

export const sent = (id: string): Promise<Story> => reaches(id, 'the mail is sent', ({ status }) => status === 'sent');

/** Records mails, and returns them when their first try has an outcome. */
export async function tried(...intents: object[]): Promise<Story[]> {
  const ids: string[] = await record(stack, intents);
  const stories = [];
  for (const id of ids)
    stories.push(
      await reaches(
        id,
        'the mail was tried',
        ({ status, lastError }) => !BUSY.includes(status) || (status === 'pending' && lastError !== null),
      ),
    );
  return stories;
}

/** The reason of each pause, by its scope. */
export async function pauses(): Promise<Record<string, string>> {
  const { items } = await operator('/v1/pauses');
  return Object.fromEntries(items.map(({ scope, reason }: { scope: string; reason: string }) => [scope, reason]));
}

/** Ends every wait, in the place of the time that would end it. */
export async function resume() {
  for (const scope of Object.keys(await pauses())) await operator(`/v1/pauses/${scope}/lift`, {});
  await operator('/v1/queues/main/try-now', {});
  await stack.tick();
}

/** The mail waits, and all sending is paused for this reason. */
export async function assertKept({ status, lastError }: Story, reason: string) {
  assert.ok(['pending', 'retry'].includes(status), `the mail is ${status}, after ${lastError}`);
  assert.deepEqual([lastError, await pauses()], [reason, { '*': reason }]);
}

/** The mail is unknown, and stays so while a later one goes out. Returns the recipient of that one. */
export async function assertNotRepeated({ id, status }: Story): Promise<string> {
  assert.equal(status, 'unknown');
  await resume();
  const later = mail();
  await sent((await record(stack, [later]))[0]);
  const story = await stack.intent(id);
  assert.deepEqual([story.status, story.attempts.length], ['unknown', 1]);
  return later.to;
}

export async function suppressions(address: string): Promise<string[]> {
  const { entries } = await operator('/v1/suppressions/look-up', { address });
  return entries.map(({ reason }: { reason: string }) => reason);
}

/** None of these texts is in the Worker's log, or in what it says about this mail and about itself. */
export async function assertUntold(id: string, secrets: string[]) {
  const paths = [
    `/v1/intents/${id}`,
    `/v1/intents/${id}/timeline`,
    `/v1/explain/${id}`,
    '/v1/pauses',
    '/v1/causes',
    '/v1/alarms',
    '/health',
  ];
  const told = [
    ...(await Promise.all(paths.map(async (path) => [path, JSON.stringify(await operator(path))]))),
    ['the log', stack.workerLog()],
  ];
  for (const [place, text] of told)
    for (const secret of secrets) assert.ok(!text.includes(secret), `${place} has ${secret}`);
}
