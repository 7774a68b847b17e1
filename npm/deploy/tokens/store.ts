// What the commands `sealpost token add`, `list` and `remove` share: the place where tokens are stored, and the wait
// for the Worker to apply a change.
import { setTimeout as sleep } from 'node:timers/promises';
import { Failure } from '../../lib/say.mjs';
import { loadEnvFiles } from '../env-files.ts';
import { findEnvironment } from '../environment.ts';
import { type JsonResponse, reasonOf, requestWithTokens } from '../worker.ts';
import { deployedStore } from './deployed.ts';
import { localStore } from './local.ts';
import type { ErrorMessage, Listing, Token } from './token.ts';

/** The place where tokens are stored: a deployment, or the local stack's folder. */
export interface TokenStore {
  title: string;
  /** The Worker's address, if it is known. */
  url: string | undefined;
  /** Whether a Worker that refuses connections is only restarting. */
  willListen?(): Promise<boolean>;
  /** The tokens to try for a request that only an admin may make. */
  possibleAdminTokens: string[];
  /** The variables of wrangler.toml. */
  vars: Record<string, unknown>;
  /** Formats a `sealpost` command for this store. */
  command(words: string): string;
  /** The names of its secrets. Fails where they cannot be changed. */
  secretNames(): Promise<string[]>;
  /** Its tokens, or why they are not known. */
  list(): Promise<Listing | ErrorMessage>;
  put(secretName: string, value: string): Promise<void>;
  /** A Worker secret can hold several tokens. This removes one of them, by keeping only the `others`. */
  remove(secretName: string, others: Token[]): Promise<void>;
  /** Drops this machine's copy of a token that was removed. */
  forget?(hash: string): void;
}

/** The command's arguments. `env` names a deployment, or is absent for the local one. `wait` is in seconds. */
export type Options = Record<string, string>;

/** Time between two requests to a Worker that has not applied a change yet. */
const POLL_MS = 250;

export async function storeOf(env: string | undefined): Promise<TokenStore> {
  if (!env) return localStore();
  for (const warning of loadEnvFiles(env)) report(`warning    ${warning}`);
  return deployedStore(findEnvironment(env));
}

export async function listingOf(store: TokenStore): Promise<Listing> {
  const listing = await store.list();
  if (typeof listing === 'string') throw new Failure(listing);
  return listing;
}

/**
 * A stored change takes a moment to reach the Worker. This polls `path`, authenticating with `tokens`, until a response
 * satisfies `isApplied`. It gives up after `wait` seconds, or at once if no Worker is running or restarting. That is
 * reported but is no failure, because the change is stored.
 */
export async function untilApplied(
  store: TokenStore,
  wait: string,
  path: string,
  tokens: string[],
  isApplied: (response: JsonResponse<Listing>) => boolean,
): Promise<void> {
  if (!store.url) return;
  const deadline = Date.now() + Number(wait) * 1_000;
  while (true) {
    const response = await requestWithTokens<Listing>(store.url + path, tokens);
    // Only a success or the Worker's own refusal shows which tokens it knows. A refusal without a `code` comes from a
    // proxy in front of it.
    const isConclusive = response.status === 200 || (response.status < 500 && response.body.code !== undefined);
    if (isConclusive && isApplied(response)) return;
    const hasTimeLeft = Date.now() < deadline;
    const refusesConnections = response.error === 'ECONNREFUSED';
    const mayStillApply = hasTimeLeft && (!refusesConnections || (await store.willListen?.()));
    if (!mayStillApply) {
      const why = isConclusive ? `it has not after ${wait} s` : `it does not tell (${reasonOf(response)})`;
      return report(`The change is stored, and the Worker at ${store.url} should follow it; ${why}.`);
    }
    await sleep(POLL_MS);
  }
}

/** Prints to standard error, because standard output has only the token or the list. */
export function report(text: string): void {
  process.stderr.write(`${text}\n`);
}
