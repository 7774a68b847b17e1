// How the tests of the HTTP surface ask: each call as its sender would make it, and waits that ask routes alone.
import assert from 'node:assert/strict';
import { afterEach } from 'node:test';
import { request } from '../e2e/control.mjs';
import { until } from '../e2e/harness.mjs';
import { misfits } from './document.mjs';
import { stack } from './stack.mjs';

export { notices } from '../e2e/checks.mjs';

// Every exchange with the Worker is held against docs/openapi.json. Findings are kept until the test ends, since a wait would
// take an error for "not yet".
const found = new Set();
const unchecked = stack.fetch;
stack.fetch = async function (path, options = {}) {
  const answer = await unchecked.call(this, path, options);
  for (const misfit of misfits(`${options.method ?? 'GET'} ${path}`, options.body, answer)) found.add(misfit);
  return answer;
};
afterEach(() => {
  const all = [...found];
  found.clear();
  assert.deepEqual(all, [], 'docs/openapi.json must describe this: see src/api/schemas.rs');
});

/** States that a mail leaves by itself (docs/states.md). */
export const MOVING = ['pending', 'enqueued', 'processing', 'retry'];

/** One call, such as `call('GET /v1/pauses')`; `as` is operator, producer or nobody. Returns `{ status, headers, body }`. */
export async function call(request, body, { as = 'operator', headers } = {}) {
  const [method, path] = request.split(' ');
  return stack.fetch(path, { method, token: stack.secrets[`${as}Token`], headers, body });
}

/** `[status, code]` of an answer: what a program that was refused looks at. */
export const refusal = ({ status, body }) => [status, body?.code];

/** A renewal notice for a charge in so many hours; its family's window is open from 72 to 24 hours before it. */
export const renewal = (name, hours, more = {}) => ({
  family: 'renewal_notice',
  key: { subscriptionId: name, periodStart: 'p1', kind: 'first' },
  to: `${name}@example.org`,
  businessAt: new Date(Date.now() + hours * 3_600_000).toISOString(),
  data: { company: 'Example', customerName: 'Ada', plan: 'Tea', renewsOn: 'soon', amount: 'EUR 1', manageUrl: 'https://example.org/m' },
  ...more,
});

/** Sends intents and returns what is said of each; anything but a 202 is an error. */
export async function recorded(intents) {
  const { status, body } = await stack.intents(intents);
  if (status !== 202) throw new Error(`HTTP ${status}: ${JSON.stringify(body)}`);
  return body.intents;
}

/** Sends intents and returns their ids. */
export const record = async (intents) => (await recorded(intents)).map(({ id }) => id);

/** Sends invitations whose letters lose their data before they leave, as after a change of the template; returns their ids. */
export async function recordUnwritable(names, to) {
  const data = { company: 'Example', inviterName: 'Ada', programme: 'Tea', acceptUrl: 'https://example.org/' };
  await stack.faults.database([{ kind: 'hold_before', match: "cause = 'claimed'", count: -1 }]);
  const ids = await record(names.map((name) => ({ family: 'invitation', key: { invitationId: name }, to, data })));
  await stack.sql("UPDATE letters SET body = json_set(body, '$.data', json('{}')) WHERE outbox_id IN (SELECT value FROM json_each(?1))", [JSON.stringify(ids)]);
  await stack.database.clearFaults();
  await stack.database.release();
  return ids;
}

/** Where up to a hundred mails stand: `sent`, `canceled` and so on, in the order of the ids. */
export async function states(ids) {
  const { body } = await call(`GET /v1/intents?ids=${ids}`, undefined, { as: 'producer' });
  return body.intents.map(({ status }) => status);
}

/** Waits until no mail moves by itself any more. `ticks`: the schedule fires meanwhile, as bulk mails need. */
export async function settled(ids, { ticks = false } = {}) {
  const check = async () => {
    if (ticks) await stack.tick();
    const now = await states(ids);
    if (now.length === ids.length && !now.some((state) => MOVING.includes(state))) return now;
    throw new Error(JSON.stringify(now));
  };
  return until(check, { what: `all ${ids.length} mails are settled` });
}

/** What the provider accepted for these intents, by the id that stands in each mail's Message-ID. */
export async function arrived(ids) {
  const mails = Map.groupBy(await stack.accepted(), ({ headers }) => headers['Message-ID']?.match(/^<([^.]+)\./)?.[1]);
  return ids.map((id) => mails.get(id) ?? []);
}

/** A mail as the provider has it, by its message id: `html`, `text`, `tags` and so on. */
export async function letter(messageId) {
  const headers = { authorization: `Bearer ${stack.secrets.providerKey}`, 'user-agent': 'test' };
  return (await request(`${stack.settings.providerUrl}/emails/${messageId}`, { headers })).body;
}
