// The Worker's side of calls to the Durable Object that holds the database: it finds the object, applies the timeout,
// backs off after an overload, and classifies errors. protocol.ts describes the call itself.
import { isDailyLimit, isSpendingLimit } from './daily-limit.ts';
import { isFull, isPlanLimit } from './free-space.ts';
import type { Database, IdSource, ObjectResponse, RowNeed } from './protocol.ts';

type Stub = Database & { id: unknown };

interface Namespace {
  idFromName(name: string): unknown;
  get(id: unknown): Stub;
  jurisdiction(name: string): Namespace;
}

export interface Env extends Record<string, unknown> {
  DATABASE: Namespace;
}

/** As much of an invocation's context as the handlers use. */
export interface Context {
  waitUntil(task: Promise<unknown>): void;
  /** The Worker's own entrypoints. An old compatibility date has none. */
  exports?: { default: { fetch(request: Request): Promise<Response> } } | undefined;
}

/** The context of forwarded work. forwarded.rs is the Rust side. */
export interface WorkContext extends Context, Partial<IdSource> {
  /** In the Worker: how the object's response to this request was lost. */
  fault?: Fault | undefined;
  /** In the object: the connections that the work may keep open. */
  connections?: number;
  /** In the object: runs a transaction without a call. */
  runInside?(
    body: string,
    version: number,
    limitBytes: number,
    freeBytesMin: number,
    need?: RowNeed,
  ): Promise<ObjectResponse>;
  /** In the object: has the apps' events delivered. */
  startEventRun?(): void;
}

/** `sealpost deploy` finds the plan, and passes it with each upload. */
export const isFreePlan = (env: Record<string, unknown>): boolean => String(env.CLOUDFLARE_PLAN).trim() === 'free';

/** `DATABASE_URL` names a database at Turso, and outranks the binding. */
export const usesObject = (env: Env): boolean => Boolean(env.DATABASE) && !String(env.DATABASE_URL ?? '').trim();

/** The name of the one object. Another name would be another, empty database. */
const NAME = 'sealpost';

/** The local runtime throws this error for every jurisdiction. Cloudflare's supports them. */
const NO_JURISDICTIONS = 'Jurisdiction restrictions are not implemented in workerd.';

/** Returns a stub of the object. Each jurisdiction has its own object, which is imitated locally by another name. */
export function objectOf({ DATABASE, DATABASE_JURISDICTION }: Env): Stub {
  const jurisdiction = String(DATABASE_JURISDICTION ?? '').trim();
  const getStub = (namespace: Namespace, name: string): Stub => namespace.get(namespace.idFromName(name));
  try {
    return getStub(jurisdiction ? DATABASE.jurisdiction(jurisdiction) : DATABASE, NAME);
  } catch (error) {
    if ((error as Error).message !== NO_JURISDICTIONS) throw error;
    return getStub(DATABASE, `${NAME}-${jurisdiction}`);
  }
}

const stamps = new WeakMap<object, string>();

/**
 * Returns the deployment's stamp: a hash of its code, project and settings. The object can run the previous deployment
 * for some minutes, so it works for the Worker only if their stamps are equal.
 */
export async function stampOf(env: object): Promise<string> {
  const cachedStamp = stamps.get(env);
  if (cachedStamp) return cachedStamp;
  // Of a binding, only the name can be compared.
  const isVariable = (value: unknown) => Array.isArray(value) || ['string', 'number', 'boolean'].includes(typeof value);
  const settings = Object.entries(env).map(([name, value]) => [name, isVariable(value) ? value : null] as const);
  // The global `sealpost.stamp` is the hash of the build.
  const text = JSON.stringify([sealpost.stamp, settings.sort(([one], [other]) => (one < other ? -1 : 1))]);
  const stamp = new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text))).toBase64();
  stamps.set(env, stamp);
  return stamp;
}

/** How long calls wait after an overload. Each adds a random delay of up to the same length, to spread them out. */
const OVERLOAD_PAUSE_MS = 1_000;
let pausedUntil = 0;
/** Whether Cloudflare has refused a commit because of the object's size. The next call reports that to the object. */
let wasRefused = false;

/** `callObject` rejects with one of these strings, which database.rs maps to its errors. */
export type Fault = 'used_up' | 'spent' | 'overloaded' | 'full' | 'reset' | 'other';

function faultOf(error: unknown): Fault {
  const { overloaded, retryable, durableObjectReset, message } = Object(error) as Record<string, unknown>;
  if (isDailyLimit(message)) return isSpendingLimit(message) ? 'spent' : 'used_up';
  if (overloaded) return 'overloaded';
  if (isFull(message)) return 'full';
  return retryable || durableObjectReset ? 'reset' : 'other';
}

/** Classifies a call's error, and remembers what later calls must know of it. */
export function noteFault(error: unknown): Fault {
  wasRefused ||= isPlanLimit(error);
  const fault = faultOf(error);
  if (fault === 'overloaded') pausedUntil = Date.now() + OVERLOAD_PAUSE_MS;
  return fault;
}

/** Whether the next call has to wait, or to report a refused commit. */
export function isTroubled(): boolean {
  return wasRefused || Date.now() < pausedUntil;
}

/**
 * Runs a request for database.rs. `version` is the schema version that the request needs, `limitBytes` the configured
 * size limit, and `freeBytesMin` the space that it must leave free.
 */
export async function callObject(
  env: Env,
  body: string,
  version: number,
  timeoutMs: number,
  limitBytes: number,
  freeBytesMin: number,
  context?: WorkContext,
  need?: RowNeed,
): Promise<ObjectResponse> {
  if (context?.runInside) {
    return context
      .runInside(body, version, limitBytes, freeBytesMin, need)
      .catch((error) => Promise.reject(faultOf(error)));
  }
  if (context?.fault) {
    // The object may have committed this very transaction. So the database client gets the fault, and decides as after
    // any lost response: whether to repeat it, and that no error may say that nothing was written.
    const { fault } = context;
    context.fault = undefined;
    throw fault;
  }
  const { promise: timeout, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(reject, timeoutMs);
  try {
    const pauseMs = pausedUntil - Date.now();
    if (pauseMs > 0)
      await Promise.race([
        new Promise((resolve) => setTimeout(resolve, pauseMs + Math.random() * OVERLOAD_PAUSE_MS)),
        timeout,
      ]);
    // A stub that has failed stays broken, so each call takes a new one.
    const response = await Promise.race([
      objectOf(env).run(new TextEncoder().encode(body), version, need, limitBytes, wasRefused, freeBytesMin),
      timeout,
    ]);
    wasRefused = false;
    return response;
  } catch (error) {
    throw noteFault(error);
  } finally {
    clearTimeout(timer);
  }
}
