// Steps that several files of this folder take. They ask by the documented routes alone, never the tables behind them.
import { createHmac, randomUUID } from 'node:crypto';
import { after, before } from 'node:test';
import { Webhook } from 'svix';
import { record } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import { MOVING } from './calls.mjs';
import { stack } from './stack.mjs';

/** An address that nobody else uses. */
export const somebody = (name) => `${name}-${randomUUID()}@example.org`;

/** A mail with ready content; `more` is laid over it. */
export const notice = (to, more = {}) => ({ family: 'notice', idempotencyKey: randomUUID(), to, content: { subject: 'Hello', text: 'Good news.' }, ...more });

/** Asks as an app or as an operator; with a body it is an order. */
const asking = (role) => (path, body) => stack.fetch(path, { method: body ? 'POST' : 'GET', token: stack.secrets[role], body });
export const app = asking('producerToken');
export const operator = asking('operatorToken');

/** Where the mails stand, by their own ids or by those of their letters, in this order; what is not known is left out. */
export const standing = async (ids) => (await app(`/v1/intents?ids=${ids.join(',')}`)).body.intents;

/** Waits until the mails have come to an end or ask for a person, and returns where they stand. The schedule fires meanwhile. */
export function ended(ids) {
  const check = async () => {
    await stack.tick();
    const mails = await standing(ids);
    if (mails.length === ids.length && mails.every(({ status }) => !MOVING.includes(status))) return mails;
    throw new Error(JSON.stringify(mails.map(({ status, cause }) => [status, cause])));
  };
  return until(check, { what: `${ids.length} mails have come to an end` });
}

/** Records mails and waits for their end: `GET /v1/intents/{id}` of each. */
export async function mailed(...intents) {
  const ids = await record(stack, intents);
  await ended(ids);
  return Promise.all(ids.map((id) => stack.intent(id)));
}

/** The mails that the provider accepted for an address. */
export const received = async (to) => (await stack.accepted()).filter((mail) => mail.to.some((one) => one.includes(to)));

/** Runs the Worker anew with these settings over those of a local stack; `build` is the folder of another build. */
export async function restart(settings, build) {
  await stack.stopWorker();
  await stack.startWorker(settings, { build });
}

/** Inside a `describe`: its tests run with these settings laid over the usual ones, which come back afterwards. */
export function withSettings(settings) {
  before(() => stack.configure(settings()));
  after(() => stack.configure({}));
}

/** The headers of a signed event: made by the official library, or by hand over bytes that are no text. */
export function signed(body, { id = `msg_${randomUUID()}`, at = Date.now(), secret = stack.secrets.webhookSecret, names = 'svix' } = {}) {
  const seconds = Math.floor(at / 1_000);
  const byHand = () => createHmac('sha256', Buffer.from(secret.slice('whsec_'.length), 'base64')).update(`${id}.${seconds}.`).update(body).digest('base64');
  const signature = typeof body === 'string' ? new Webhook(secret).sign(id, new Date(at), body) : `v1,${byHand()}`;
  return { [`${names}-id`]: id, [`${names}-timestamp`]: String(seconds), [`${names}-signature`]: signature };
}
