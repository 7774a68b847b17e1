// The app of crashes.mjs, without its database. It stores orders with their receipts as the manual says, and can stop
// before or after each step, so that the test kills a process exactly there.
import {
  type Fetcher,
  handOver,
  type OutboxMail,
  type OutboxRow,
  type OutboxStatement,
  type SqlOutbox,
} from '../../../client/src/index.ts';
import type { Order } from './plan.ts';

export interface Service {
  fetch(url: string): Promise<Response>;
}

export interface Env {
  SEALPOST: Fetcher;
  /** Tells the test that the app has stopped, and responds after the kill. */
  STOPPED: Service;
}

/** Runs a step, before or after which the app may stop. */
export type Step = <Value>(name: string, run: () => Promise<Value>) => Promise<Value>;

/** The app's database, for one invocation. */
export interface Store<Receipt, Placed = Order> {
  outbox: SqlOutbox;
  receipt(mail: OutboxMail, order: Placed): Receipt;
  /** Inserts the receipt first, so that a failing order has to roll it back. */
  commit(receipt: Receipt, order: Placed): Promise<unknown>;
  close?(): Promise<void>;
}

let stopAt: string | undefined;
/** The recipients of each hand-over that is under way. */
const handOvers = new Set<string[]>();
/** The recipients that were in two hand-overs at once, since the last response. */
const overlapped: string[] = [];

function watch(env: Env): [Fetcher, Step] {
  const pass = async (point: string): Promise<void> => {
    if (point !== stopAt) return;
    stopAt = undefined;
    await env.STOPPED.fetch('http://127.0.0.1/');
  };
  const step: Step = async (name, run) => {
    await pass(`before ${name}`);
    const value = await run();
    await pass(`after ${name}`);
    return value;
  };
  const fetch: Fetcher['fetch'] = (url, init) => {
    const recipients: string[] = init.body?.match(/buyer-\d+/g) ?? [];
    overlapped.push(...[...handOvers].flat().filter((other) => recipients.includes(other)));
    handOvers.add(recipients);
    return step('hand-over', () => env.SEALPOST.fetch(url, init).finally(() => handOvers.delete(recipients)));
  };
  return [{ fetch }, step];
}

/** Returns the Worker's handlers. */
export function shopOn<Bindings, Receipt extends OutboxRow | OutboxStatement, Placed extends Order = Order>(
  open: (env: Bindings, fetcher: Fetcher, step: Step) => Store<Receipt, Placed>,
) {
  return {
    async fetch(request: Request, env: Env & Bindings, context: { waitUntil(work: Promise<unknown>): void }) {
      const order = (await request.json()) as Placed;
      const { id } = order;
      stopAt ??= order.stopAt;
      const store = open(env, ...watch(env));
      const mail = {
        family: 'notice',
        to: `buyer-${id}@shop${id % 100}.example`,
        content: { subject: `Order ${id}`, text: 'Thank you.' },
      } as const;
      const receipt = store.receipt(order.hasKey ? { ...mail, key: { reference: `order-${id}` } } : mail, order);
      const outcome = await store.commit(receipt, order).then(
        () => 'stored',
        (error: Error) => (/check constraint/i.test(error.message) ? 'failed' : error.message),
      );
      // Also after a rollback, when it must send nothing.
      const sweep = order.call === 'handOver' ? handOver(store.outbox, receipt) : store.outbox.sweep();
      context.waitUntil(sweep.finally(store.close));
      return Response.json({ outcome, overlapped: overlapped.splice(0) });
    },

    async scheduled(_: unknown, env: Env & Bindings): Promise<void> {
      const store = open(env, ...watch(env));
      await store.outbox.sweep().finally(store.close);
    },
  };
}
