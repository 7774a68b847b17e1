// The Worker's handlers, for development and release builds alike. Each passes its event to the Rust code, which
// `wholeInstance` returns after replacing the Wasm instance if an earlier event has broken it.
import { WorkerEntrypoint } from 'cloudflare:workers';
import { callHandler } from './handler.ts';
import { wholeInstance } from './instance.ts';
import { callObject } from './object/calls.ts';
import { connectSocket } from './socket.ts';
import { transferFile } from './transfer.ts';

export { SealpostDatabase } from './object/index.ts';

// Rust calls these functions by name, through script.rs.
Object.assign(globalThis, { callHandler, callObject, connectSocket, transferFile });

/**
 * Keeps a request with a body running if its caller disconnects. The platform would otherwise cancel the work at any
 * point, and the Wasm memory of the upload would never be freed.
 */
function keepAlive(context: WorkerEntrypoint['ctx'], request: Request, response: Promise<Response>): Promise<Response> {
  if (request.body) context.waitUntil(response.catch(() => {}));
  return response;
}

/**
 * The entrypoint for an app's service binding. The app's name is in the binding's `props`, which a request cannot
 * forge. Add no other method: the app could call it over RPC.
 */
export class SealpostBinding extends WorkerEntrypoint {
  async fetch(request: Request): Promise<Response> {
    const app = this.ctx.props?.app;
    const instance = await wholeInstance();
    return keepAlive(
      this.ctx,
      request,
      instance.fetchBound(request, typeof app === 'string' ? app : '', this.env, this.ctx),
    );
  }
}

export default class extends WorkerEntrypoint {
  async fetch(request: Request): Promise<Response> {
    return keepAlive(this.ctx, request, (await wholeInstance()).fetch(request, this.env, this.ctx));
  }

  async queue(batch: unknown): Promise<void> {
    await (await wholeInstance()).queue(batch, this.env, this.ctx);
  }

  async scheduled(event: unknown): Promise<void> {
    await (await wholeInstance()).scheduled(event, this.env, this.ctx);
  }
}
