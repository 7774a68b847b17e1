declare module 'cloudflare:workers' {
  export class WorkerEntrypoint {
    constructor(ctx: unknown, env: unknown);
    protected ctx: { props?: { app?: unknown } | null; waitUntil(work: Promise<unknown>): void };
    protected env: unknown;
  }

  export class DurableObject {
    constructor(ctx: unknown, env: unknown);
    protected ctx: { storage: Storage; waitUntil(work: Promise<unknown>): void };
    protected env: object;
  }

  export type Value = null | number | string | ArrayBuffer;

  export interface Cursor {
    columnNames: string[];
    rowsWritten: number;
    raw(): { toArray(): Value[][] };
    toArray(): Record<string, Value>[];
    one(): Record<string, Value>;
  }

  export interface SqlStorage {
    databaseSize: number;
    exec(sql: string, ...values: Value[]): Cursor;
  }

  export interface Storage {
    sql: SqlStorage;
    kv: { get<T>(key: string): T | undefined; put(key: string, value: unknown): void };
    transactionSync<T>(work: () => T): T;
  }
}

declare module 'cloudflare:sockets' {
  export interface Socket {
    readable: ReadableStream<Uint8Array>;
    writable: WritableStream<Uint8Array>;
    opened: Promise<unknown>;
    closed: Promise<void>;
    startTls(): Socket;
    close(): Promise<void>;
  }

  export function connect(address: { hostname: string; port: number }, options: { secureTransport: string; allowHalfOpen: boolean }): Socket;
}

/** What the project's module leaves for the Worker. */
declare const sealpost: { stamp: string };

/** What worker-build writes. */
declare module 'worker-build-shim' {
  export default class Shim {
    constructor(ctx: unknown, env: unknown);
    fetch(request: Request): Promise<Response>;
    fetchBound(request: Request, app: string, env: unknown, context: unknown): Promise<Response>;
    queue(batch: unknown): Promise<void>;
    scheduled(event: unknown): Promise<void>;
    sendOffered(object: unknown, id: string, isUrgent: boolean, env: unknown, context: unknown): Promise<void>;
  }
}
