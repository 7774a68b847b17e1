// What the tools on Node take from the program, compiled to Wasm.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { programDir } from '../lib/paths.mjs';

interface Answer {
  /** Nothing where the connection is to be closed without an answer. */
  status: number | undefined;
  /** Names and values in turn. */
  headers: string[];
  /** The next piece of the body; nothing at its end. */
  piece(): Promise<Uint8Array | undefined>;
  free(): void;
}

/** One request to the provider model. There is no `status` where the answer broke off, and no `json` where it is none. */
export type Ask = (method: string, path: string, headers?: string[], body?: string) => Promise<{ status?: number; json?: unknown }>;

interface Program {
  Provider: new (ratePerSecond: number, latencyMs: number, exampleDomains: boolean) => {
    respond(method: string, url: string, headers: string[], body: Uint8Array): Promise<Answer>;
    takeChange(): string | undefined;
  };
}

/** Loads it; `npm run build` puts it there. */
export function program(): Program {
  return createRequire(import.meta.url)(join(programDir, 'index.js')) as Program;
}
