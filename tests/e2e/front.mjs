// A module before the built Worker, for what cannot be done to it from outside: messages of any kind on the real queue, a
// queue that refuses, other settings, and a consumer that takes no more batches. It stands beside the build's own modules; the Worker behind
// it is the one that is deployed.
import { onThisMachine } from './binding.mjs';
import Worker from './index.js';

const PATH = '/__test/';

/** Whether the queue refuses; it lives as long as the instance. */
let refusing = false;

/** Settings that are laid over those that the Worker started with. */
let settings = {};

/** Whether the consumer takes no more batches, and how many it is working on. */
const consumer = { stopped: false, batches: 0 };

/** A queue that takes nothing. It has the class name by which the Worker knows its binding. */
class WorkerQueue {
  async send() {
    throw new Error('Queue send failed: Too Many Requests');
  }

  async sendBatch() {
    throw new Error('Queue sendBatch failed: Too Many Requests');
  }
}

export default class extends onThisMachine(Worker) {
  constructor(context, env) {
    super(context, { ...env, ...settings, ...(refusing && { OUTBOX_QUEUE: new WorkerQueue() }) });
  }

  async queue(batch) {
    if (consumer.stopped) return batch.retryAll();
    consumer.batches += 1;
    try {
      return await super.queue(batch);
    } finally {
      consumer.batches -= 1;
    }
  }

  async fetch(request) {
    const { pathname } = new URL(request.url);
    if (!pathname.startsWith(PATH)) return super.fetch(request);
    const order = await request.json();
    if (pathname === `${PATH}queue`) refusing = order.refuse;
    else if (pathname === `${PATH}settings`) settings = order;
    else if (pathname === `${PATH}stop`) consumer.stopped = true;
    // Bytes come as a list of numbers, the rest as it is.
    else await this.env.OUTBOX_QUEUE.sendBatch(order.map(({ type, body }) => ({ contentType: type, body: type === 'bytes' ? new Uint8Array(body) : body })));
    return Response.json(consumer);
  }
}
