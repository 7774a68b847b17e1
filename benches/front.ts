// A module before a Worker that takes the queue's place: the bench brings a queue of its own (queue.ts). It runs inside the Worker.

/** Where the bench brings the messages, and where it sets the clock and asks for the state. */
const DELIVERY_PATH = '/__bench/queue';
const STATE_PATH = '/__bench/state';
/** Where it runs a transaction in the Durable Object. */
const SQL_PATH = '/__bench/sql';

/** As much of `WebAssembly` as is needed: Node's types have less. */
declare const WebAssembly: { RuntimeError: new () => Error; Instance: new (module: unknown, imports: unknown) => { exports: { memory: { buffer: ArrayBuffer }; fetch(...given: unknown[]): unknown } } };

let memory: { buffer: ArrayBuffer } | undefined;
/** Work that goes on after its answer. */
let unfinished = 0;
/** Whether the next request into the Wasm instance ends in a trap. */
let traps = false;
const RealDate = Date;

WebAssembly.Instance = class extends WebAssembly.Instance {
  constructor(module: unknown, imports: unknown) {
    super(module, imports);
    const real = this.exports;
    memory = real.memory;
    const fetch = (...given: unknown[]): unknown => {
      if (!traps) return real.fetch(...given);
      traps = false;
      throw new WebAssembly.RuntimeError();
    };
    Object.defineProperty(this, 'exports', { value: { ...real, fetch } });
  }
};

const { default: Worker, SealpostDatabase: Database = Worker } = await import('./index.js');

function setClockAhead(ms: number): void {
  const now = (): number => RealDate.now() + ms;
  globalThis.Date = new Proxy(RealDate, {
    construct: (target, given) => Reflect.construct(target, given.length > 0 ? given : [now()]),
    get: (target, key) => (key === 'now' ? now : Reflect.get(target, key)),
  });
}

interface Env {
  QUEUE_URL: string;
  LATENCY_MS: number;
  DATABASE?: { idFromName(name: string): unknown; get(id: unknown): { run(...given: unknown[]): Promise<unknown> } };
}

interface Context {
  waitUntil(work: Promise<unknown>): void;
}

/** It has the class name by which Sealpost knows its binding. */
class WorkerQueue {
  readonly #url: string;

  constructor(url: string) {
    this.#url = url;
  }

  async sendBatch(messages: Iterable<{ body: unknown; delaySeconds?: number }>): Promise<void> {
    const response = await fetch(this.#url, { method: 'POST', body: JSON.stringify([...messages]) });
    if (!response.ok) throw new Error('Queue sendBatch failed');
  }
}

/** The platform gives every invocation the same object, and Sealpost reads its settings once for each. */
const bindings = new WeakMap<Env, object>();

/** The bindings with the bench's queue, and with the Durable Object as far away as the other database. */
function withStandIns(context: Context, env: Env): object {
  const waitUntil = context.waitUntil.bind(context);
  context.waitUntil = (work) => {
    unfinished += 1;
    waitUntil(work.finally(() => (unfinished -= 1)));
  };
  const near = env.DATABASE;
  const far = near && {
    idFromName: (name: string) => near.idFromName(name),
    get: (id: unknown) => ({
      run: (...given: unknown[]) => new Promise((resolve) => setTimeout(resolve, env.LATENCY_MS)).then(() => near.get(id).run(...given)),
    }),
  };
  const known = bindings.get(env) ?? { ...env, DATABASE: far, OUTBOX_QUEUE: new WorkerQueue(env.QUEUE_URL) };
  bindings.set(env, known);
  return known;
}

export class SealpostDatabase extends Database {
  constructor(context: Context, env: Env) {
    super(context, withStandIns(context, env));
  }
}

export default class extends Worker {
  constructor(context: Context, env: Env) {
    super(context, withStandIns(context, env));
  }

  override async fetch(request: Request): Promise<Response> {
    const { pathname } = new URL(request.url);
    if (pathname === STATE_PATH) {
      const { aheadMs, visit, breaks } = (await request.json()) as { aheadMs: number; visit?: string; breaks?: true };
      // The Worker then makes a new Wasm instance, as it does after an invocation that was ended for its CPU time.
      if (breaks) {
        traps = true;
        await super.fetch(new Request(request.url)).catch(() => {});
      }
      if (aheadMs > 0) setClockAhead(aheadMs);
      // The local runtime loads a formatter with the first line that it prints.
      if (visit) console.log((await fetch(visit)).status);
      return Response.json({ unfinished, memoryBytes: memory?.buffer.byteLength ?? 0 });
    }
    if (pathname === SQL_PATH) {
      const { DATABASE: object } = this.env as Required<Env>;
      const { body, bytes } = (await object.get(object.idFromName('sealpost')).run(await request.text(), 0)) as { body: Uint8Array; bytes: number };
      return new Response(body, { headers: { 'database-bytes': String(bytes) } });
    }
    if (pathname !== DELIVERY_PATH) return super.fetch(request);
    const { queue, messages } = (await request.json()) as { queue: string; messages: { id: string; body: unknown; attempts: number }[] };
    const again: { id: string; delaySeconds: number }[] = [];
    const batch = messages.map((message) => ({
      ...message,
      timestamp: new Date(),
      ack: () => {},
      retry: ({ delaySeconds = 0 } = {}) => void again.push({ id: message.id, delaySeconds }),
    }));
    await super.queue({ queue, messages: batch });
    return Response.json(again);
  }
}
