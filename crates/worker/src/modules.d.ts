// Types for the parts of Cloudflare's runtime and of the generated Wasm bindings that this folder uses.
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

  export function connect(
    address: { hostname: string; port: number },
    options: { secureTransport: string; allowHalfOpen: boolean },
  ): Socket;
}

/** The global that the project's compiled module sets. `stamp` is a hash that identifies the build. */
declare const sealpost: { stamp: string };

/** The exports that wasm-bindgen generates for this crate. */
declare module 'wasm-bindings' {
  export function fetch(request: Request, env: unknown, context: unknown): Promise<Response>;
  /** Handles a request that arrives through the service binding of the app named `app`. */
  export function fetchBound(request: Request, app: string, env: unknown, context: unknown): Promise<Response>;
  export function queue(batch: unknown, env: unknown, context: unknown): Promise<void>;
  export function scheduled(event: unknown, env: unknown, context: unknown): Promise<void>;
  /** Sends the mail `id` from within the database's Durable Object (`object`), which has just recorded it. */
  export function sendOffered(
    object: unknown,
    id: string,
    isUrgent: boolean,
    env: unknown,
    context: unknown,
  ): Promise<void>;
  /** Replaces the instance. It is the public export of wasm-bindgen's option `reset_state_function`. */
  export function __wbg_reset_state(): void;
}
