// The servers and Workers of one measure. All of them end with it.
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createClient } from '@libsql/client';
import { startDatabase } from '../npm/lib/stack.mjs';
import { startSqld } from '../tests/clients/sqld-server.mjs';
import type { Build } from './build.ts';
import { bundled, LATENCY_MS, Outbox } from './outbox.ts';
import { Provider } from './provider.ts';
import type { Consumer } from './queue.ts';

/** Requests a second that Resend allows. */
export const PROVIDER_LIMIT = 10;
/** Without a pace, and with the requests that a paid plan allows. */
export const UNPACED = { PACE_PER_SECOND: '0', PACE_PER_DOMAIN_PER_MINUTE: '0', SUBREQUEST_BUDGET: '1000' };

const PEER = join(import.meta.dirname, 'peer');

/** What holds for a whole run. */
export interface Run {
  home: string;
  build: Build;
  /** Laid over Sealpost's variables in every measure. */
  variables: Record<string, string>;
  isProfiled: boolean;
}

/** What differs from a new project. Without `databaseUrl` the outbox gets a development database. */
interface Changes {
  variables?: Record<string, string>;
  consumer?: Partial<Consumer>;
  databaseUrl?: string;
  isInspected?: boolean;
  isObject?: boolean;
  /** The first module of another project's Worker. */
  main?: string;
}

export class Stack {
  readonly run: Run;
  readonly #started: { stop(): Promise<unknown> }[] = [];

  constructor(run: Run) {
    this.run = run;
  }

  /** With 0 it takes any number of requests a second. */
  provider(ratePerSecond: number): Promise<Provider> {
    return this.ending(Provider.start(this.#folder(), ratePerSecond, LATENCY_MS));
  }

  async sealpost(
    provider: Provider,
    {
      variables,
      consumer,
      databaseUrl,
      isInspected = this.run.isProfiled,
      isObject,
      main = this.run.build.main,
    }: Changes = {},
  ): Promise<Outbox> {
    const { build } = this.run;
    return this.ending(
      Outbox.start({
        ...{
          name: 'sealpost',
          home: this.#folder(),
          main,
          config: build.config,
          providerUrl: provider.url,
          isInspected,
        },
        databaseUrl: isObject ? undefined : (databaseUrl ?? (await this.#database(build.migrate))),
        variables: { ...variables, ...this.run.variables },
        consumer: { ...build.consumer, ...consumer },
      }),
    );
  }

  /** Sealpost on each database that the build has: Turso's first. */
  async both(provider: Provider, changes: Changes = {}): Promise<Outbox[]> {
    const turso = await this.sealpost(provider, changes);
    return this.run.build.hasObject ? [turso, await this.sealpost(provider, { ...changes, isObject: true })] : [turso];
  }

  /** The tuned peer, with the same queue as Sealpost. */
  async peer(provider: Provider): Promise<Outbox> {
    const home = this.#folder();
    return this.ending(
      Outbox.start({
        ...{
          name: 'peer',
          home,
          config: join(PEER, 'wrangler.toml'),
          providerUrl: provider.url,
          isInspected: false,
          variables: {},
        },
        main: await bundled(join(PEER, 'index.ts'), join(home, 'worker', 'index.js')),
        databaseUrl: await this.#database((url) =>
          createClient({ url }).executeMultiple(readFileSync(join(PEER, 'schema.sql'), 'utf8')),
        ),
        consumer: this.run.build.consumer,
      }),
    );
  }

  /** The address of a real sqld with Sealpost's schema. */
  async sqld(): Promise<string> {
    const { url } = await this.ending(startSqld());
    await this.run.build.migrate(url);
    return url;
  }

  async ending<Part extends { stop(): Promise<unknown> }>(starting: Promise<Part>): Promise<Part> {
    const part = await starting;
    this.#started.unshift(part);
    return part;
  }

  async stop(): Promise<void> {
    for (const part of this.#started.splice(0)) await part.stop();
  }

  async #database(prepare: (url: string) => Promise<unknown>): Promise<string> {
    const { url } = await this.ending(startDatabase({ home: this.#folder(), latencyMs: LATENCY_MS }));
    await prepare(url);
    return url;
  }

  #folder(): string {
    return mkdtempSync(join(this.run.home, 'part-'));
  }
}
