// A module before the built Worker, for what cannot be done to it from outside: messages of any kind on the real queue, a
// queue that refuses, other settings, and a consumer that takes no more batches. It stands beside the build's own modules; the Worker behind
// it is the one that is deployed.
import { onThisMachine, withLocalEmail } from './binding.mjs';
import { withClock } from './clock.js';
import { countRows, dailyRows } from './daily-limits.mjs';
import Worker, { SealpostBinding as Binding, SealpostDatabase as Database } from './index.js';

export const SealpostBinding = withLocalEmail(Binding);

const PATH = '/__test/';

/** Whether the queue refuses; it lives as long as the instance. */
let refusing = false;

/** Settings that are laid over those that the Worker started with. */
let settings = {};

/** Whether the consumer takes no more batches, whether they wait for the test, and how many it is working on. */
const consumer = { stopped: false, isHeld: false, batches: 0 };

/** Messages that were published up to this time of the machine never reach the Worker. */
let droppedUntil = 0;

/** A queue that takes nothing. It has the class name by which the Worker knows its binding. */
class WorkerQueue {
  async send() {
    throw new Error('Queue send failed: Too Many Requests');
  }

  async sendBatch() {
    throw new Error('Queue sendBatch failed: Too Many Requests');
  }
}

/** The same for a bucket. */
class R2Bucket {
  async put() {
    throw new Error('put: internal error');
  }
}

/** What Cloudflare documents for one value of a Durable Object, in bytes. The local runtime takes more. */
const VALUE_BYTES_MAX = 2_000_000;

function refuseLong(values) {
  const isLong = (value) => (typeof value === 'string' && value.length > VALUE_BYTES_MAX / 3 ? new Blob([value]).size : value?.byteLength) > VALUE_BYTES_MAX;
  if (values.some(isLong)) throw new Error('string or blob too big: SQLITE_TOOBIG');
  return values;
}

/** The object's calls: `run`, or the kind of forwarded work with the reason for a decline. */
const objectCalls = [];

/** The texts of the object's statements. */
const statements = new Set();

/** Once work of this `kind` has come, the object dies after `left` more commits. */
let objectKill = {};

/** The object, with that limit for what goes in and out. With `TEST_GATE`, its requests pass object-gate.mjs. It ends at `TEST_PAGES`. */
export class SealpostDatabase extends onThisMachine(Database) {
  constructor(context, env) {
    super(context, env);
    Object.defineProperty(this.env, 'OUTBOX_QUEUE', { get: () => (refusing ? new WorkerQueue() : env.OUTBOX_QUEUE) });
    const { sql } = context.storage;
    if (env.TEST_PAGES) sql.setMaxPageCountForTest(env.TEST_PAGES);
    if (env.TEST_DAILY_LIMITS) countRows(context.storage);
    const exec = sql.exec.bind(sql);
    sql.exec = (text, ...values) => {
      statements.add(text);
      const cursor = exec(text, ...refuseLong(values));
      const raw = cursor.raw.bind(cursor);
      return Object.assign(cursor, { raw: () => ({ toArray: () => raw().toArray().map(refuseLong) }) });
    };
  }

  run(...all) {
    objectCalls.push('run');
    return super.run(...all);
  }

  async perform(stamp, work) {
    const place = objectCalls.push(work.kind) - 1;
    objectKill.hasBegun ||= work.kind === objectKill.kind;
    const performed = await super.perform(stamp, work);
    if (performed.declined) objectCalls[place] += ` ${performed.declined}`;
    return performed;
  }

  async transact(body, version, ...more) {
    if (objectKill.hasBegun && objectKill.left > 0 && --objectKill.left === 0) {
      await super.transact(body, version, ...more);
      await this.ctx.storage.sync();
      this.ctx.abort();
    }
    if (!this.env.TEST_GATE) return super.transact(body, version, ...more);
    const response = await fetch(`${this.env.TEST_GATE}/v3/pipeline`, { method: 'POST', body: `{"version":${version},${body.slice(1)}` });
    const text = await response.text();
    const { isLost, isBehind } = JSON.parse(text);
    if (isLost) throw new Error('Network connection lost.');
    return isBehind ? undefined : text;
  }

  /** The runtime fires the timer by the machine's clock, which would race with a test. */
  async alarm() {
    if (this.env.TEST_REAL_TIMER) await super.alarm();
  }

  /** Sets the timer, or else fires it if it is due by the test's clock. */
  async timer({ setInMs }) {
    const { storage } = this.ctx;
    if (setInMs) await storage.setAlarm(Date.now() + setInMs);
    const hasFired = !this.env.TEST_REAL_TIMER && ((await storage.getAlarm()) ?? Infinity) <= Date.now();
    if (hasFired) {
      await storage.deleteAlarm();
      await super.alarm();
    }
    const dueAt = await storage.getAlarm();
    return { hasFired, dueInMs: dueAt && dueAt - Date.now() };
  }

  hibernate() {
    this.ctx.abort();
  }

  async pastTheGate(body, version) {
    return (await super.transact(body, version)) ?? '{"isBehind":true}';
  }
}

/**
 * The next calls of the object fail with the properties `error`, `count` times. `calls` are the times of all such calls.
 * - With `text`, they are the transactions that contain it, and all forwarded work is declined.
 * - With `kind`, they are forwarded work, which `loses` its `call`, its `response`, its `worker` or too much `time`.
 *   With `failsFiles`, the Worker cannot write to R2.
 */
let objectFault;

const withFault = (namespace, context) => ({
  idFromName: (name) => namespace.idFromName(name),
  getByName: (name) => namespace.getByName(name),
  get: (id) => ({
    async perform(stamp, work) {
      const { kind, loses, count, error, calls } = objectFault;
      if (!kind) return { declined: 'large' };
      if (kind !== work.kind || calls.push(Date.now()) > count) return namespace.get(id).perform(stamp, work);
      if (loses !== 'call') await namespace.get(id).perform(stamp, work);
      if (loses === 'time') await new Promise(() => {});
      if (loses === 'worker') context.abort();
      throw Object.assign(new Error(), error);
    },
    async run(body, ...more) {
      const { text, count, error, calls } = objectFault;
      if (text !== undefined && new TextDecoder().decode(body).includes(text) && calls.push(Date.now()) <= count) throw Object.assign(new Error(), error);
      return namespace.get(id).run(body, ...more);
    },
  }),
});

export default class extends withClock(onThisMachine(Worker)) {
  constructor(context, env) {
    super(context, { ...env, ...settings, ...(refusing && { OUTBOX_QUEUE: new WorkerQueue() }), ...(objectFault && { DATABASE: withFault(env.DATABASE, context) }), ...(objectFault?.failsFiles && { FILES: new R2Bucket() }) });
  }

  async queue(batch) {
    while (consumer.isHeld) await scheduler.wait(20);
    if (consumer.stopped) return batch.retryAll();
    const messages = batch.messages.filter(({ timestamp }) => timestamp.getTime() > droppedUntil);
    if (messages.length === 0) return;
    consumer.batches += 1;
    try {
      return await super.queue(messages.length === batch.messages.length ? batch : { queue: batch.queue, messages });
    } finally {
      consumer.batches -= 1;
    }
  }

  async fetch(request) {
    const { pathname } = new URL(request.url);
    if (!pathname.startsWith(PATH)) return super.fetch(request);
    const order = await request.json();
    if (pathname === `${PATH}transact`) return new Response(await this.env.DATABASE.getByName('sealpost').pastTheGate(JSON.stringify(order), order.version));
    if (pathname === `${PATH}object-calls`) return Response.json(objectFault.calls);
    if (pathname === `${PATH}rows`) return Response.json(dailyRows(order));
    if (pathname === `${PATH}hibernate`) return this.env.DATABASE.getByName('sealpost').hibernate().catch(() => Response.json({}));
    if (pathname === `${PATH}timer`) return Response.json(await this.env.DATABASE.getByName('sealpost').timer(order));
    if (pathname === `${PATH}calls`) return Response.json(objectCalls);
    if (pathname === `${PATH}statements`) return Response.json([...statements]);
    if (pathname === `${PATH}object-kill`) return Response.json(objectKill);
    if (pathname === `${PATH}queue`) refusing = order.refuse;
    else if (pathname === `${PATH}object-fault`) objectFault = { ...order, calls: [] };
    else if (pathname === `${PATH}kill-object`) objectKill = order;
    else if (pathname === `${PATH}settings`) settings = order;
    else if (pathname === `${PATH}stop`) consumer.stopped = true;
    else if (pathname === `${PATH}hold-batches`) consumer.isHeld = order.isHeld;
    else if (pathname === `${PATH}drop-messages`) droppedUntil = order.until;
    // Bytes come as a list of numbers, the rest as it is.
    else await this.env.OUTBOX_QUEUE.sendBatch(order.map(({ type, body }) => ({ contentType: type, body: type === 'bytes' ? new Uint8Array(body) : body })));
    return Response.json(consumer);
  }
}
