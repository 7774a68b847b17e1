// The Worker's handlers: those of worker-build's shim, on a Wasm instance that is whole.
import { WorkerEntrypoint } from 'cloudflare:workers';
import Shim from 'worker-build-shim';
import { wasCutOff } from './recovery.ts';

/** The shim makes a new instance before the next event once this is set. */
declare const __worker_init_state: { criticalError: boolean };

export default class extends WorkerEntrypoint {
  async fetch(request: Request): Promise<Response> {
    const answer = (await this.#shim()).fetch(request);
    // Without this, a caller that hangs up would end the work at any point, and the Wasm memory of its upload would never be freed.
    if (request.body) this.ctx.waitUntil(answer.catch(() => {}));
    return answer;
  }

  async queue(batch: unknown): Promise<void> {
    await (await this.#shim()).queue(batch);
  }

  async scheduled(event: unknown): Promise<void> {
    await (await this.#shim()).scheduled(event);
  }

  async #shim(): Promise<Shim> {
    if (await wasCutOff()) __worker_init_state.criticalError = true;
    return new Shim(this.ctx, this.env);
  }
}
