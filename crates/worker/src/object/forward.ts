// The Worker's side of small work, which it forwards to the Durable Object without running Wasm. On the free plan the
// Worker has 10 ms of CPU time, and the object 30 s.
//
// If the object declines, the Worker does the work. It also does so if the response is lost, which is safe:
// - A queue may deliver a batch twice anyway, and ticks may overlap.
// - A request is repeated with the same ids for its mails, so it amounts to a repeated transaction.
import {
  type Context,
  type Env,
  type Fault,
  isFreePlan,
  isTroubled,
  noteFault,
  objectOf,
  stampOf,
  usesObject,
  type WorkContext,
} from './calls.ts';
import type { Incoming } from './incoming.ts';
import { type Batch, isRationed, type Performed, SMALL_MAILS_MAX, type Work } from './protocol.ts';
import { asSmallWork } from './small-request.ts';

/** The default of `DATABASE_TIMEOUT_MS`, which bounds the wait for a request's response. */
const REQUEST_TIMEOUT_MS = 10_000;
/** The wait for a batch or a tick. If the object is only slow, the Worker then finds its mails claimed. */
const BACKGROUND_TIMEOUT_MS = 15_000;
/** For this long a busy object is not asked again, because each decline costs a round trip. */
const BUSY_MS = 1_000;
/** Starts a first run of the webhook: see `RUN_URL` in webhook.rs. */
const EVENT_RUN_URL = 'https://sealpost.internal/deliver-events/0';

const busyUntil = { urgent: 0, ordinary: 0 };

function mayForward(env: Env): boolean {
  return usesObject(env) && !isTroubled();
}

async function forward(env: Env, work: Work, timeoutMs: number): Promise<Performed & { fault?: Fault }> {
  const urgency = work.kind === 'request' && work.need?.isUrgent ? 'urgent' : 'ordinary';
  if (work.kind !== 'tick' && !isRationed(work) && Date.now() < busyUntil[urgency]) return { declined: 'busy' };
  const stamp = await stampOf(env);
  const { promise: timeout, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(reject, timeoutMs);
  try {
    const performed = await Promise.race([objectOf(env).perform(stamp, work), timeout]);
    if (performed.declined === 'busy') busyUntil[urgency] = Date.now() + BUSY_MS;
    if (performed.declined) logDecline(env, work, performed.declined);
    return performed;
  } catch (error) {
    return { fault: noteFault(error) };
  } finally {
    clearTimeout(timer);
  }
}

/** Writes `LogCode::WorkDeclined`, before the work that may exceed the Worker's CPU time. */
function logDecline(env: Env, { kind }: Work, reason: string): void {
  const level = isFreePlan(env) ? 'warn' : 'info';
  console[level](JSON.stringify({ code: 'work_declined', level, reason, work: kind }));
}

/** Returns the object's response, or else the context in which the Worker has to handle the request. */
export async function forwardRequest(
  incoming: Incoming,
  app: string | undefined,
  env: Env,
  context: Context,
): Promise<Response | WorkContext> {
  // The core explains what is wrong with a malformed request.
  const work = mayForward(env) && (await asSmallWork(incoming, app, env).catch(() => undefined));
  if (!work) return context;
  const { response, fault } = await forward(env, work, Number(env.DATABASE_TIMEOUT_MS) || REQUEST_TIMEOUT_MS);
  if (response) {
    if (!incoming.request.bodyUsed) incoming.request.body?.cancel().catch(() => {});
    return new Response(incoming.request.method === 'HEAD' ? null : response.body, response);
  }
  if (!fault) return context;
  // The Worker derives the mails' ids, and a missing idempotency key, from the same seed as the object, and writes the
  // same files under the same names. If it fails before its transaction, the app gets `database_ambiguous`.
  return { waitUntil: (task) => context.waitUntil(task), exports: context.exports, ...work.ids, fault };
}

/** Returns whether the object has handled the batch. */
export async function forwardBatch(batch: Batch, env: Env): Promise<boolean> {
  if (!mayForward(env) || batch.messages.length > SMALL_MAILS_MAX) return false;
  const messages = batch.messages.map(({ body, attempts }) => ({ body, attempts }));
  const { decisions } = await forward(env, { kind: 'batch', queue: batch.queue, messages }, BACKGROUND_TIMEOUT_MS);
  if (!decisions) return false;
  for (const [index, message] of batch.messages.entries()) {
    const decision = decisions[index];
    if (decision === 'ack') message.ack();
    else message.retry(decision);
  }
  return true;
}

/** Returns whether the object has run the tick. */
export async function forwardTick(env: Env, context: Context): Promise<boolean> {
  if (!mayForward(env)) return false;
  const { declined, fault, leavesEvents } = await forward(env, { kind: 'tick' }, BACKGROUND_TIMEOUT_MS);
  if (leavesEvents) await context.exports?.default.fetch(new Request(EVENT_RUN_URL, { method: 'POST' }));
  return !declined && !fault;
}
