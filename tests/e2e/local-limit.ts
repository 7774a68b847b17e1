// A scenario shared by the tests of `sealpost dev` and of the Vite plugin. A developer requests eleven sign-in codes
// for one address, which exceeds a new project's `max_per_recipient` of ten. The terminal and the local inbox must
// report the stopped mail, and deleting mails in the inbox must reset the count.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { until } from './harness.mjs';

const ADA = 'ada+limit@example.com';
const BO = 'bo+limit@example.com';
const STOPPED = 'recipient_limit';
/** The causes of ten mails that were not stopped. */
const TEN_ALLOWED = Array(10).fill(undefined);

/**
 * Runs the scenario, given the stack's dev.json and a function that returns its terminal output. Set `ticks` if the
 * stack's scheduled job runs during the test. Otherwise the inbox looks for stopped mails only after a reset.
 */
export async function reachAndResetLimit(
  { workerUrl, inboxUrl, producerToken }: Record<string, string>,
  output: () => string,
  { ticks = false } = {},
) {
  /** Submits a code for each address. Returns for each the reason why it was stopped, or undefined if it was not. */
  const requestCodes = async (...addresses: string[]) => {
    // Delayed mails count towards the limit without being sent during the test.
    const code = { family: 'sign_in_code', data: { validMinutes: 10 }, secret: { code: '482913' }, delay: 3_600_000 };
    const body = JSON.stringify({
      intents: addresses.map((to) => ({ ...code, to, key: { attemptId: randomUUID() } })),
    });
    const headers = { authorization: `Bearer ${producerToken}`, 'content-type': 'application/json' };
    const { intents } = (await (await fetch(`${workerUrl}/v1/intents`, { method: 'POST', headers, body })).json()) as {
      intents: { cause?: string }[];
    };
    return intents.map(({ cause }) => cause);
  };
  const requestInbox = async (path = '', method = 'GET') => {
    const response = await fetch(inboxUrl + path, { method });
    const text = await response.text();
    assert.equal(response.status, 200, text);
    return text;
  };
  const inboxNotice = `Not sent: 1 email to ${ADA}, who has reached max_per_recipient of sign_in_code.`;
  const terminalLine = `${inboxNotice} To reset the count, choose "Delete all" at ${inboxUrl}`;

  for (const to of [ADA, BO]) assert.deepEqual(await requestCodes(...Array(11).fill(to)), [...TEN_ALLOWED, STOPPED]);
  if (ticks) await until(() => output().includes(terminalLine));

  const deleteMails = (query: string) => requestInbox(`_/mails?${query}`, 'DELETE');
  // These two reset no count, so Ada stays at her limit.
  await deleteMails(`to=${ADA}&subject=other`);
  await deleteMails('to=nobody');
  // This resets Bo's count, after which even a stack without the scheduled job reports Ada's stopped mail.
  await deleteMails(`to=${BO.toUpperCase()}`);
  await until(() => output().includes(terminalLine));
  const page = await requestInbox();
  assert.ok(page.includes(inboxNotice));
  assert.ok(page.includes('<button>Delete all'));
  assert.ok(!page.includes(`to ${BO}, who has reached`));
  assert.deepEqual(await requestCodes(ADA, BO), [STOPPED, undefined]);

  // Both the page's "Delete all" button and the API must reset the count, so that ten more codes are allowed.
  const assertResetsCount = async (path: string, method: string) => {
    assert.equal(output().split(terminalLine).length, 2, 'the line is printed once');
    await requestInbox(path, method);
    assert.doesNotMatch(await requestInbox(), /Not sent/);
    assert.deepEqual(await requestCodes(...Array(10).fill(ADA)), TEN_ALLOWED);
  };
  await assertResetsCount('inbox/delete', 'POST');
  await assertResetsCount('_/mails', 'DELETE');
}
