// One call to the Worker: the same bytes again and again, until there is an answer that settles it or the time is up.
import { isOverLimit } from './advice.js';
import { SealpostError, type Problem } from './error.js';
import { pauseMs, retryAfterMs } from './pause.js';
import { NOTHING_WRITTEN } from './schema.js';
import type { World } from './world.js';

/** Anything that fetches: a service binding, or the global scope. */
export interface Fetcher {
  fetch(url: string, init: { method: string; headers: Record<string, string>; body?: string; redirect: 'manual'; signal: Signal }): Promise<FetchAnswer>;
}

// biome-ignore lint/suspicious/noExplicitAny: The AbortSignal of an imported @cloudflare/workers-types does not fit the global one.
type Signal = any;

interface FetchAnswer {
  status: number;
  headers: { get(name: string): string | null };
  text(): Promise<string>;
}

export interface Limits {
  /** Milliseconds for one try. */
  tryMs: number;
  /** Milliseconds for all of them, with the pauses. */
  callMs: number;
  tries: number;
}

/** What one call may have of its own. */
export interface Options {
  /** Gives the call up: it fails at once, without another try. */
  signal?: AbortSignal | undefined;
  /** Other limits than those of the client. */
  limits?: Partial<Limits> | undefined;
}

export interface Request {
  method: 'GET' | 'POST';
  url: string;
  headers: Record<string, string>;
  /** Built once, so that every try has the same bytes. */
  body?: string;
}

/** What an answer must hold to be one of the Worker's: something in between may answer 200 with anything. */
export type Holds = { list: string; length?: number } | { value: string };

/** What became of one try. */
interface Outcome {
  status: number;
  /** The JSON of the answer; undefined where it was none. */
  body?: unknown;
  retryAfterMs: number;
  cause?: unknown;
}

/**
 * Sends a request until it is settled and returns the answer's JSON.
 *
 * Throws a `SealpostError`: at once where the Worker refuses the request as it is, and after the last try otherwise.
 */
export async function exchange(fetcher: Fetcher, request: Request, holds: Holds, limits: Limits, world: World, signal?: AbortSignal): Promise<unknown> {
  const end = world.now() + limits.callMs;
  let doubtful = false;
  for (let tries = 1; ; tries += 1) {
    if (signal?.aborted) throw new SealpostError(0, undefined, doubtful, signal.reason);
    const outcome = await once(fetcher, request, Math.min(limits.tryMs, end - world.now()), world, signal);
    if (outcome.status >= 200 && outcome.status < 300 && isAnswer(outcome.body, holds)) return outcome.body;
    const problem = problemOf(outcome.body);
    doubtful ||= request.method === 'POST' && leavesDoubt(outcome.status, problem);
    const pause = pauseMs(tries, outcome.retryAfterMs, world.random());
    if (signal?.aborted || !passes(outcome.status) || tries >= limits.tries || world.now() + pause >= end) {
      throw new SealpostError(outcome.status, problem, doubtful && !(problem && judgesBytes(outcome.status)), outcome.cause);
    }
    await new Promise<unknown>((resolve) => atTheLatest(pause, world, signal, resolve));
  }
}

/** Calls `then` once: after a time, or with the reason as soon as the call is given up; unless it is called off before. */
function atTheLatest(ms: number, world: World, signal: AbortSignal | undefined, then: (reason?: unknown) => void): () => void {
  const givenUp = () => end(signal?.reason);
  const callOff = world.after(ms, () => end());
  const stop = () => {
    callOff();
    signal?.removeEventListener('abort', givenUp);
  };
  const end = (reason?: unknown) => {
    stop();
    then(reason);
  };
  signal?.addEventListener('abort', givenUp);
  return stop;
}

/** One try with its time limit, which holds for the body of the answer too. */
async function once(fetcher: Fetcher, { url, ...init }: Request, ms: number, world: World, signal?: AbortSignal): Promise<Outcome> {
  const controller = new AbortController();
  let settled = () => {};
  const late = new Promise<never>((_, reject) => {
    settled = atTheLatest(ms, world, signal, (reason) => {
      reject(reason ?? new Error(`no answer within ${ms} ms`));
      controller.abort();
    });
  });
  const answered = async () => {
    // A redirect would turn an order into a question.
    const answer = await fetcher.fetch(url, { ...init, redirect: 'manual', signal: controller.signal });
    const wait = retryAfterMs(answer.headers.get('retry-after'), world.now());
    const text = await answer.text();
    const cause = answer.status >= 500 && isOverLimit(text) ? new Error('Cloudflare responded with error 1102') : undefined;
    return { status: answer.status, body: parsed(text), retryAfterMs: wait, cause };
  };
  try {
    return await Promise.race([answered(), late]);
  } catch (cause) {
    return { status: 0, retryAfterMs: 0, cause };
  } finally {
    settled();
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isAnswer(body: unknown, holds: Holds): boolean {
  if (typeof body !== 'object' || body === null) return false;
  const members = body as Record<string, unknown>;
  if ('value' in holds) return members[holds.value] !== undefined;
  const list = members[holds.list];
  return Array.isArray(list) && list.length === (holds.length ?? list.length);
}

function problemOf(body: unknown): Problem | undefined {
  const isProblem = typeof body === 'object' && body !== null && 'code' in body && typeof body.code === 'string';
  return isProblem ? (body as Problem) : undefined;
}

/** Whether a failure may pass by itself: no answer, half an answer, too many requests, a failure of the service. */
function passes(status: number): boolean {
  return status < 300 || status === 429 || status >= 500;
}

/** Whether the request may have been written, although the answer is no success. */
function leavesDoubt(status: number, problem: Problem | undefined): boolean {
  return status < 300 || (status >= 500 && !NOTHING_WRITTEN.includes(problem?.code ?? ''));
}

/** Whether the Worker's answer speaks of the bytes alone: then the tries before it, which had the same, wrote nothing either. */
function judgesBytes(status: number): boolean {
  return [400, 413, 415, 422].includes(status);
}
