// The Worker's handlers: each passes its event to Rust. Development and release builds both start here.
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
    const instance = await wholeInstance();
    return keptAlive(
      this.ctx,
      request,
      instance.fetchBound(request, typeof app === 'string' ? app : '', this.env, this.ctx),
    );
  }
}

export default class extends WorkerEntrypoint {
  async fetch(request: Request): Promise<Response> {
    return keptAlive(this.ctx, request, (await wholeInstance()).fetch(request, this.env, this.ctx));
  }

  async queue(batch: unknown): Promise<void> {
    await (await wholeInstance()).queue(batch, this.env, this.ctx);
  }

  async scheduled(event: unknown): Promise<void> {
    await (await wholeInstance()).scheduled(event, this.env, this.ctx);
  }
}
