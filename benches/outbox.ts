// Runs and controls one outbox for the benchmarks: Sealpost, or the minimal one in peer/. Its Worker runs in workerd
// with a simulated queue. front.ts wraps the Worker, and adds the `/__bench/` routes that are used here.
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import { loadSecrets } from '../npm/lib/secrets.mjs';
import { readSettings, workerVariables } from '../npm/lib/settings.mjs';
import { fireSchedule } from '../npm/lib/stack.mjs';
import type { Running } from '../npm/local/serve.ts';
import { fromHrana, request } from '../tests/e2e/control.mjs';
import { freePort } from '../tests/e2e/ports.mjs';
import { startRuntime } from '../tests/e2e/runtime.mjs';
import { type App, intentOf, OBJECT_WORKER } from './app.ts';
import type { Changes, State } from './front.ts';
import { childPids, threadCpuMs } from './processes.ts';
import { heapBytesMax, profile } from './profiler.ts';
import { type Event, type Mail, until } from './provider.ts';
import { type Consumer, type Deliver, Queue } from './queue.ts';

/** The interval of the cron trigger, and the timeout of one run (a "tick"). */
export const TICK_MS = 60_000;
const TICK_MS_MAX = 15 * 60_000;
/** The simulated network latency of each request to the database or the provider. */
export const LATENCY_MS = 20;
/** The most mails that `post` puts into one request. */
export const REQUEST_MAILS = 100;

export interface Options {
  name: string;
  /** An existing folder for all files that the outbox writes. */
  home: string;
  /** The Worker's entry module, and its wrangler.toml. */
  main: string;
  config: string;
  /** Without it, the database is the Durable Object. */
  databaseUrl: string | undefined;
  providerUrl: string;
  /** Overrides the Worker's variables. */
  variables: Record<string, string>;
  consumer: Consumer;
  /** Whether V8's inspector can be reached. */
  isInspected: boolean;
  /** If set, mails have the starter's templates, and go through the app's binding. */
  app?: App;
  /** Further Workers in the same process, as Miniflare takes them. */
  others?: object[];
}

/** A process of workerd. */
interface Runtime {
  url: string;
  pid: string | undefined;
  other(name: string): Promise<unknown>;
  stop(): Promise<void>;
}

export class Outbox {
  readonly name: string;
  readonly queue: Queue;
  readonly #options: Options;
  readonly #secrets: { producerToken: string; operatorToken: string; webhookSecret: string };
  #port = 0;
  #inspectorPort = 0;
  #queueServer: Running | undefined;
  #worker: Runtime | undefined;
  /** The Durable Object's process, if it has its own. */
  #object: Runtime | undefined;
  #ticker: NodeJS.Timeout | undefined;

  private constructor(options: Options) {
    this.name = options.name;
    this.queue = new Queue(options.consumer, this.#deliver);
    this.#options = options;
    // All outboxes of a run use the same secrets, so that several can share a database.
    this.#secrets = loadSecrets(dirname(options.home));
  }

  static async start(options: Options): Promise<Outbox> {
    const outbox = new Outbox(options);
    outbox.#port = await freePort();
    outbox.#inspectorPort = await freePort();
    outbox.#queueServer = await outbox.queue.listen();
    await bundle(join(import.meta.dirname, 'front.ts'), join(options.home, 'front.mjs'));
    await outbox.restart().catch(async (error) => {
      await outbox.stop();
      throw error;
    });
    return outbox;
  }

  get #url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  get queueUrl(): string {
    return this.#queueServer?.url ?? '';
  }

  /** Where the provider's events go. */
  get webhook(): { url: string; secret: string } {
    return { url: `${this.#url}/v1/receipts/resend`, secret: this.#secrets.webhookSecret };
  }

  /** Kills the Worker, if it runs, and starts a new isolate. */
  async restart(): Promise<void> {
    await this.#kill();
    const { name, config, databaseUrl, app } = this.#options;
    const apartConfig = app?.apartConfig;
    if (apartConfig) this.#object ??= await this.#startRuntime(OBJECT_WORKER, config, await freePort(), true);
    this.#worker = await this.#startRuntime(name, apartConfig ?? config, this.#port, !databaseUrl && !apartConfig);
    if (apartConfig) await this.#untilObjectResponds();
  }

  async #untilObjectResponds(): Promise<void> {
    await until('the Worker reaches the object', async () => (await this.#transact('SELECT 1')).status === 200);
  }

  async #startRuntime(name: string, config: string, port: number, hasObject: boolean): Promise<Runtime> {
    const { home, main, databaseUrl, providerUrl, variables, isInspected, app, others } = this.#options;
    const settings = { ...readSettings({}), workerUrl: this.#url, databaseUrl, providerUrl };
    // The id of the new process is found by comparing the lists before and after.
    const earlierPids = new Set(childPids('workerd'));
    const { stop, other } = await startRuntime({
      home,
      name,
      config,
      main,
      port,
      consumer: {},
      hasObject,
      others,
      front: join(home, 'front.mjs'),
      services: app?.hasHandler ? { APP_EVENTS: { name, entrypoint: 'MailEvents' } } : {},
      variables: {
        ...workerVariables(settings, this.#secrets),
        PRODUCER_TOKEN: this.#secrets.producerToken,
        QUEUE_URL: this.queueUrl,
        LATENCY_MS,
        ...variables,
      },
      inspectorPort: isInspected && port === this.#port ? this.#inspectorPort : undefined,
    });
    return {
      url: `http://127.0.0.1:${port}`,
      pid: childPids('workerd').find((pid) => !earlierPids.has(pid)),
      stop,
      other,
    };
  }

  /** Passes a batch of queue messages to the Worker. */
  readonly #deliver: Deliver = async (messages) => {
    const worker = this.#worker;
    try {
      const { status, body } = await request(`${this.#url}/__bench/queue`, {
        method: 'POST',
        body: { queue: 'sealpost-outbox', messages },
      });
      if (status !== 200)
        throw new Error(`${this.name}: the queue's consumer responded with ${status}: ${JSON.stringify(body)}`);
      return body;
    } catch (error) {
      if (worker && worker === this.#worker) throw error;
      // The Worker was killed, so redeliver the whole batch, as Cloudflare does.
      return messages.map(({ id }) => ({ id, delaySeconds: this.#options.consumer.retry_delay }));
    }
  };

  /** Submits mails in as few requests as possible. */
  async post(mails: Mail[]): Promise<void> {
    const intents = this.#options.app ? mails.map(intentOf) : mails;
    for (let start = 0; start < intents.length; start += REQUEST_MAILS)
      await this.call('POST', '/v1/intents', { intents: intents.slice(start, start + REQUEST_MAILS) });
  }

  /** Makes a request as the app, and returns the response's body. Throws unless it succeeds. */
  async call(method: string, path: string, body: object): Promise<{ id?: string }> {
    const { app } = this.#options;
    const headers: Record<string, string> = app ? {} : { authorization: `Bearer ${this.#secrets.producerToken}` };
    const response = await request(`${this.#url}${app ? '/__bench/bound' : ''}${path}`, { method, headers, body });
    if (response.status >= 300)
      throw new Error(`${this.name} responded with ${response.status}: ${JSON.stringify(response.body).slice(0, 500)}`);
    return response.body;
  }

  /** Posts JSON to one of `others`, and returns the response's body. */
  async callOther(name: string, body: object): Promise<unknown> {
    const other = (await this.#worker?.other(name)) as { fetch: typeof fetch } | undefined;
    const response = await other?.fetch(this.#url, { method: 'POST', body: JSON.stringify(body) });
    if (!response?.ok) throw new Error(`${name} failed: ${await response?.text()}`);
    return response.json();
  }

  async postEvent(event: Event): Promise<void> {
    const { status } = await request(this.webhook.url, { method: 'POST', ...event });
    if (status >= 300) throw new Error(`${this.name} responded to an event with ${status}`);
  }

  /** Makes a request without a token, and returns its status. */
  async visit(path: string, method = 'GET', body?: string): Promise<number> {
    return (await request(new URL(path, this.#url).href, { method, body })).status;
  }

  /** Requests a path that does not exist, which starts the Worker but gives it almost no work. */
  async ping(): Promise<void> {
    await request(`${this.#url}/nothing`);
  }

  /** Signs in to the dashboard, and returns a function that loads the overview page. */
  async dashboard(): Promise<() => Promise<void>> {
    const headers = { origin: this.#url, 'content-type': 'application/x-www-form-urlencoded' };
    const signedIn = await request(`${this.#url}/dashboard/sign-in`, {
      method: 'POST',
      headers,
      body: `token=${this.#secrets.operatorToken}`,
    });
    const cookie = signedIn.headers.get('set-cookie')?.split(';')[0] ?? '';
    return async () => {
      const { status } = await request(`${this.#url}/dashboard`, { headers: { cookie } });
      if (status !== 200) throw new Error(`the dashboard responded with ${status}`);
    };
  }

  /** Returns the ids that a text search finds. Throws unless the first page has covered all mails. */
  async find(q: string): Promise<string[]> {
    const headers = { authorization: `Bearer ${this.#secrets.operatorToken}` };
    const { status, body } = await request(`${this.#url}/v1/mails/find`, { method: 'POST', headers, body: { q } });
    if (status !== 200 || body.next !== null)
      throw new Error(`the search responded with ${status}: ${JSON.stringify(body).slice(0, 500)}`);
    return body.items.map(({ id }: { id: string }) => id);
  }

  /** Runs one statement directly in the database, and returns its first column. */
  async sql(sql: string): Promise<unknown[]> {
    const { body } = await this.#transact(sql);
    // Step 0 is BEGIN. `fromHrana` decodes a value of Turso's protocol.
    const result = body.results?.[0]?.response?.result?.step_results[1];
    if (!result) throw new Error(`a statement failed: ${JSON.stringify(body).slice(0, 500)}`);
    return result.rows.map(([first]: unknown[]) => fromHrana(first));
  }

  /** The size of the database, without free pages. */
  async bytes(): Promise<number> {
    // The Durable Object reports its size in a header of each response.
    if (!this.#options.databaseUrl) return Number((await this.#transact('SELECT 1')).headers.get('database-bytes'));
    return Number(
      await this.sql(
        'SELECT (page_count - freelist_count) * page_size FROM pragma_page_count, pragma_freelist_count, pragma_page_size',
      ),
    );
  }

  #transact(sql: string): ReturnType<typeof request> {
    const { databaseUrl } = this.#options;
    // The Durable Object accepts only a transaction of this shape.
    const steps = ['BEGIN', sql, 'COMMIT', 'ROLLBACK'].map((text) => ({ stmt: { sql: text, want_rows: true } }));
    const requests = [{ type: 'batch', batch: { steps } }, { type: 'close' }];
    return request(databaseUrl ? `${databaseUrl}/v3/pipeline` : `${this.#url}/__bench/sql`, {
      method: 'POST',
      body: { requests },
    });
  }

  /** Runs the schedule once. */
  async tick(): Promise<void> {
    const worker = this.#worker;
    const { ok, detail } = await fireSchedule(this.#url, TICK_MS_MAX);
    // A failure is expected if the Worker was killed meanwhile.
    if (!ok && worker === this.#worker) throw new Error(`the schedule failed: ${detail}`);
  }

  /** Runs the schedule at this interval from now on. */
  schedule(intervalMs = TICK_MS): void {
    this.#ticker = setInterval(() => this.tick(), intervalMs);
  }

  /** Advances the clocks of the Worker and the queue, and delivers the messages that become due. */
  async skip(ms: number): Promise<void> {
    await this.state({ aheadMs: this.queue.aheadMs + ms });
    await this.queue.skip(ms);
  }

  /** Applies `changes` to the wrapper (front.ts) and returns its state, without running the Worker. */
  async state(changes: Changes = {}, url = this.#url): Promise<State> {
    return (await request(`${url}/__bench/state`, { method: 'POST', body: changes })).body;
  }

  /** Makes a request that takes the app's way to the Worker, without running the Worker. */
  async emptyCall(): Promise<unknown> {
    return this.#options.app ? this.call('POST', '/__bench/echo', {}) : this.state();
  }

  /** Lets the Durable Object finish its work and leave memory, as it does after ten idle seconds. */
  async hibernate(): Promise<void> {
    await this.untilFinished();
    await this.state({ hibernates: true }, this.#object?.url);
  }

  async isFinished(): Promise<boolean> {
    if (this.#object && (await this.state({}, this.#object.url)).unfinished > 0) return false;
    return (await this.state()).unfinished === 0;
  }

  /** Waits until the Worker has finished the background work that follows its responses. */
  async untilFinished(): Promise<void> {
    await until(`${this.name} finishes its work`, () => this.isFinished());
  }

  /** Waits until the background work is done and the queue is empty. Partial batches are delivered at once. */
  async untilIdle(): Promise<void> {
    await this.untilFinished();
    await until(`${this.name} empties its queue`, async () => {
      if (!this.queue.isEmpty) await this.queue.flush();
      return this.queue.isEmpty;
    });
    await this.untilFinished();
  }

  /** The CPU time so far of the thread that runs the Worker. It is `NaN` except on Linux. */
  cpuMs(): number {
    return threadCpuMs(this.#worker?.pid);
  }

  /** The same for a Durable Object that has its own process. */
  objectCpuMs(): number {
    return threadCpuMs(this.#object?.pid);
  }

  /** Profiles the Worker during `run`, and returns a report of the most expensive functions. */
  profile(name: string, run: () => Promise<unknown>): Promise<string[]> {
    return profile(`http://127.0.0.1:${this.#inspectorPort}`, this.name, name, run);
  }

  heapBytesMax(run: () => Promise<void>): Promise<number> {
    return heapBytesMax(`http://127.0.0.1:${this.#inspectorPort}`, this.name, run);
  }

  async stop(): Promise<void> {
    clearInterval(this.#ticker);
    await Promise.all([this.queue.hold(true), this.#kill()]);
    await this.#object?.stop();
    await this.#queueServer?.close();
  }

  async #kill(): Promise<void> {
    const worker = this.#worker;
    this.#worker = undefined;
    await worker?.stop();
  }
}

/** Bundles a TypeScript module with its dependencies for workerd, and returns `outfile`. */
export async function bundle(entry: string, outfile: string): Promise<string> {
  const external = ['./index.js', 'cloudflare:workers'];
  await build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    format: 'esm',
    target: 'es2024',
    conditions: ['workerd', 'worker'],
    external,
    logLevel: 'warning',
  });
  return outfile;
}
