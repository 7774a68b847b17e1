// The Worker's handlers: those of worker-build's shim, on a Wasm instance that is whole.
import { WorkerEntrypoint } from 'cloudflare:workers';
import { wholeInstance } from './instance.ts';
import { callObject } from './object/calls.ts';
import { connectSocket } from './socket.ts';
import { transferFile } from './transfer.ts';

export { SealpostDatabase } from './object/index.ts';

// For script.rs.
Object.assign(globalThis, { callObject, connectSocket, transferFile });

export default class extends WorkerEntrypoint {
  async fetch(request: Request): Promise<Response> {
    const answer = (await wholeInstance(this.ctx, this.env)).fetch(request);
    // Without this, a caller that hangs up would end the work at any point, and the Wasm memory of its upload would never be freed.
    if (request.body) this.ctx.waitUntil(answer.catch(() => {}));
    return answer;
  }

  async queue(batch: unknown): Promise<void> {
    await (await wholeInstance(this.ctx, this.env)).queue(batch);
  }

  async scheduled(event: unknown): Promise<void> {
    await (await wholeInstance(this.ctx, this.env)).scheduled(event);
  }
}
