// The Worker's handlers: those of worker-build's shim, on a Wasm instance that is whole.
import { WorkerEntrypoint } from 'cloudflare:workers';
import { callHandler } from './handler.ts';
import { wholeInstance } from './instance.ts';
import { callObject } from './object/calls.ts';
import { connectSocket } from './socket.ts';
import { transferFile } from './transfer.ts';

export { SealpostDatabase } from './object/index.ts';

// For script.rs.
Object.assign(globalThis, { callHandler, callObject, connectSocket, transferFile });

/** Without this, a caller that hangs up would end the work at any point, and the Wasm memory of its upload would never be freed. */
function keptAlive(context: WorkerEntrypoint['ctx'], request: Request, answer: Promise<Response>): Promise<Response> {
  if (request.body) context.waitUntil(answer.catch(() => {}));
  return answer;
}

/** For an app's service binding, whose `props` the platform vouches for. The app could call any other method here, so there is none. */
export class SealpostBinding extends WorkerEntrypoint {
  async fetch(request: Request): Promise<Response> {
    const app = this.ctx.props?.app;
    const instance = await wholeInstance(this.ctx, this.env);
    return keptAlive(this.ctx, request, instance.fetchBound(request, typeof app === 'string' ? app : '', this.env, this.ctx));
  }
}

export default class extends WorkerEntrypoint {
  async fetch(request: Request): Promise<Response> {
    return keptAlive(this.ctx, request, (await wholeInstance(this.ctx, this.env)).fetch(request));
  }

  async queue(batch: unknown): Promise<void> {
    await (await wholeInstance(this.ctx, this.env)).queue(batch);
  }

  async scheduled(event: unknown): Promise<void> {
    await (await wholeInstance(this.ctx, this.env)).scheduled(event);
  }
}
