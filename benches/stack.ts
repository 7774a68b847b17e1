// Starts the simulated mail provider, databases and Workers that one benchmark needs, and stops them all afterwards.
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createClient } from '@libsql/client';
import { startDatabase } from '../npm/lib/stack.mjs';
import { startSqld } from '../tests/clients/sqld-server.mjs';
import { type AppChoices, createApp } from './app.ts';
import type { Build } from './build.ts';
import { bundle, LATENCY_MS, Outbox } from './outbox.ts';
import { Provider } from './provider.ts';
import type { Consumer } from './queue.ts';

/** Requests a second that Resend allows. */
export const PROVIDER_LIMIT = 10;
/** Settings that turn the rate limits off, and allow as many subrequests as Cloudflare's paid plan does. */
export const NO_RATE_LIMITS = { PACE_PER_SECOND: '0', PACE_PER_DOMAIN_PER_MINUTE: '0', SUBREQUEST_BUDGET: '1000' };

/** `--quick` divides the repetitions by this. */
const QUICK_DIVISOR = 3;

const PEER_FOLDER = join(import.meta.dirname, 'peer');

/** The options that all benchmarks of one `npm run bench` share. */
export interface Run {
  home: string;
  build: Build;
  /** Overrides Sealpost's variables in every benchmark. */
  variables: Record<string, string>;
  isProfiled: boolean;
  isQuick: boolean;
}

/** Deviations from a new project's settings. By default, the outbox gets a new local development database. */
export interface Overrides {
  variables?: Record<string, string>;
  consumer?: Partial<Consumer>;
  databaseUrl?: string;
  isInspected?: boolean;
  /** Uses the Durable Object as the database. */
  isObject?: boolean;
  /** The entry module of another project's Worker. */
  main?: string;
  /** Runs the small app's project instead of the bench's own. */
  app?: AppChoices;
  /** Further Workers in the same process, as Miniflare takes them. */
  others?: object[];
}

export class Stack {
  readonly run: Run;
  readonly #started: { stop(): Promise<unknown> }[] = [];

  constructor(run: Run) {
    this.run = run;
  }

  /** How often to repeat what a full run repeats `count` times. */
  repetitions(count: number): number {
    return this.run.isQuick ? Math.ceil(count / QUICK_DIVISOR) : count;
  }

  /** Starts the server that imitates Resend. A rate of 0 means no limit. */
  provider(ratePerSecond = 0): Promise<Provider> {
    return this.track(Provider.start(this.#folder(), ratePerSecond, LATENCY_MS));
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
      app: choices,
      others,
    }: Overrides = {},
  ): Promise<Outbox> {
    const { build } = this.run;
    const app = choices && (await createApp(build, this.#folder(), Boolean(isObject), choices));
    return this.track(
      Outbox.start({
        name: 'sealpost',
        home: this.#folder(),
        app,
        others,
        main: app?.main ?? main,
        config: app?.config ?? build.config,
        providerUrl: provider.url,
        isInspected,
        databaseUrl: isObject ? undefined : (databaseUrl ?? (await this.#database(build.migrate))),
        variables: { ...variables, ...this.run.variables },
        consumer: { ...build.consumer, ...consumer },
      }),
    );
  }

  /** Starts one Sealpost on Turso's protocol and a second one on the Durable Object. */
  async sealpostOnEachDatabase(provider: Provider, overrides: Overrides = {}): Promise<Outbox[]> {
    return [await this.sealpost(provider, overrides), await this.sealpost(provider, { ...overrides, isObject: true })];
  }

  /** Starts the minimal outbox in peer/, with which Sealpost is compared. It gets the same queue settings. */
  async peer(provider: Provider): Promise<Outbox> {
    const home = this.#folder();
    return this.track(
      Outbox.start({
        name: 'peer',
        home,
        config: join(PEER_FOLDER, 'wrangler.toml'),
        providerUrl: provider.url,
        isInspected: false,
        variables: {},
        main: await bundle(join(PEER_FOLDER, 'index.ts'), join(home, 'worker', 'index.js')),
        databaseUrl: await this.#database((url) =>
          createClient({ url }).executeMultiple(readFileSync(join(PEER_FOLDER, 'schema.sql'), 'utf8')),
        ),
        consumer: this.run.build.consumer,
      }),
    );
  }

  /** Starts sqld, Turso's open-source server, with Sealpost's schema, and returns its URL. */
  async sqld(): Promise<string> {
    const { url } = await this.track(startSqld());
    await this.run.build.migrate(url);
    return url;
  }

  /** Waits for a server to start, and registers it for `stop`, which stops the newest first. */
  async track<Part extends { stop(): Promise<unknown> }>(starting: Promise<Part>): Promise<Part> {
    const server = await starting;
    this.#started.unshift(server);
    return server;
  }

  async stop(): Promise<void> {
    for (const server of this.#started.splice(0)) await server.stop();
  }

  async #database(prepare: (url: string) => Promise<unknown>): Promise<string> {
    const { url } = await this.track(startDatabase({ home: this.#folder(), latencyMs: LATENCY_MS }));
    await prepare(url);
    return url;
  }

  #folder(): string {
    return mkdtempSync(join(this.run.home, 'part-'));
  }
}
