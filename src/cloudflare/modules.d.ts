declare module 'cloudflare:workers' {
  export class WorkerEntrypoint {
    constructor(ctx: unknown, env: unknown);
    protected ctx: { waitUntil(work: Promise<unknown>): void };
    protected env: unknown;
  }
}

/** What worker-build writes. */
declare module 'worker-build-shim' {
  export default class Shim {
    constructor(ctx: unknown, env: unknown);
    fetch(request: Request): Promise<Response>;
    queue(batch: unknown): Promise<void>;
    scheduled(event: unknown): Promise<void>;
  }
}
