// One of the outboxes that the bench compares, on this machine: its Worker in workerd, a database and a queue of its own.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { createClient } from '@libsql/client';
import { build } from 'esbuild';
import { buildDir, root } from '../npm/lib/paths.mjs';
import { loadSecrets } from '../npm/lib/secrets.mjs';
import { readSettings, workerVariables } from '../npm/lib/settings.mjs';
import { fireSchedule, migrate, startDatabase } from '../npm/lib/stack.mjs';
import { databaseControl, request } from '../tests/e2e/control.mjs';
import { freePort } from '../tests/e2e/ports.mjs';
import { startRuntime } from '../tests/e2e/runtime.mjs';
import { heapBytesMax, ownCpuMs } from './profiler.ts';
import { Queue, type Consumer } from './queue.ts';

/** As wrangler.toml has it. */
const CONSUMER: Consumer = { max_batch_size: 100, max_batch_timeout: 1, max_concurrency: 2 };

/** What /proc counts in (ms). */
const CLOCK_TICK_MS = 10;

export interface Mail {
  family: string;
  idempotencyKey: string;
  to: string;
  timeZone: string;
  content: { subject: string; text: string };
}

export interface Options {
  name: string;
  /** A folder that is there; it takes everything that is written. */
  home: string;
  providerUrl: string;
  /** The folder of a Worker in TypeScript; without it, Sealpost. */
  peer?: string;
  /** Laid over the Worker's variables. */
  variables: Record<string, string>;
  /** Laid over the queue's consumer. */
  consumer?: Partial<Consumer>;
}

export class Outbox {
  readonly name: string;
  readonly queue: Queue;
  readonly database: ReturnType<typeof databaseControl>;
  readonly #url: string;
  readonly #token: string;
  readonly #inspectorUrl: string;
  readonly #pid: string | undefined;
  readonly #stop: () => Promise<void>;

  private constructor(made: { name: string; queue: Queue; database: Outbox['database']; url: string; token: string; inspectorUrl: string; pid: string | undefined; stop: () => Promise<void> }) {
    this.name = made.name;
    this.queue = made.queue;
    this.database = made.database;
    this.#url = made.url;
    this.#token = made.token;
    this.#inspectorUrl = made.inspectorUrl;
    this.#pid = made.pid;
    this.#stop = made.stop;
  }

  static async start({ name, home, providerUrl, peer, variables, consumer }: Options): Promise<Outbox> {
    const secrets = loadSecrets(home);
    const database = await startDatabase({ home });
    if (peer) await createClient({ url: database.url }).executeMultiple(readFileSync(join(peer, 'schema.sql'), 'utf8'));
    else await migrate(database.url);
    const settings = { ...readSettings({ SEALPOST_PORT: String(await freePort()) }), databaseUrl: database.url, providerUrl };
    const queue = new Queue({ ...CONSUMER, ...consumer }, async (messages) => {
      const body = { queue: 'sealpost-outbox', messages };
      const answer = await request(`${settings.workerUrl}/__bench/queue`, { method: 'POST', body });
      if (answer.status !== 200) throw new Error(`${name}: the queue's consumer answered ${answer.status}: ${JSON.stringify(answer.body)}`);
      return answer.body;
    });
    const queueServer = await queue.listen();
    const inspectorPort = await freePort();
    const own = peer ? { PRODUCER_TOKEN: secrets.producerToken } : {};
    const before = new Set(runtimes());
    const main = peer ? await bundled(join(peer, 'index.ts'), join(home, 'worker', 'index.js')) : join(buildDir, 'index.js');
    const worker = await startRuntime({
      home,
      name,
      config: join(peer ?? root, 'wrangler.toml'),
      main,
      front: await bundled(join(import.meta.dirname, 'front.ts'), join(home, 'front.mjs')),
      port: settings.workerPort,
      variables: { ...workerVariables(settings, secrets), ...own, QUEUE_URL: queueServer.url, ...variables },
      consumer: {},
      inspectorPort,
    });
    return new Outbox({
      name,
      queue,
      database: databaseControl(database.url),
      url: settings.workerUrl,
      token: secrets.producerToken,
      inspectorUrl: `http://127.0.0.1:${inspectorPort}`,
      pid: runtimes().find((pid) => !before.has(pid)),
      stop: async () => {
        await queue.hold(true);
        await worker.stop();
        await queueServer.close();
        await database.stop();
      },
    });
  }

  /** Asks for mails; fails unless the answer is 202. */
  async post(intents: Mail[]): Promise<void> {
    const headers = { authorization: `Bearer ${this.#token}` };
    const { status, body } = await request(`${this.#url}/v1/intents`, { method: 'POST', headers, body: { intents } });
    if (status !== 202) throw new Error(`${this.name} answered ${status}: ${JSON.stringify(body).slice(0, 500)}`);
  }

  /** Runs the schedule once. */
  async tick(): Promise<void> {
    const { ok, detail } = await fireSchedule(this.#url);
    if (!ok) throw new Error(`the schedule failed: ${detail}`);
  }

  /** CPU time of the Worker's runtime so far (ms); not a number where the system does not say it. */
  cpuMs(): number {
    if (!this.#pid) return Number.NaN;
    const fields = readFileSync(`/proc/${this.#pid}/stat`, 'utf8').replace(/^.*\) /s, '').split(' ');
    return (Number(fields[11]) + Number(fields[12])) * CLOCK_TICK_MS;
  }

  /** Runs something and returns how long the Worker's own code ran meanwhile (ms). */
  async ownCpuMs(run: () => Promise<void>): Promise<number> {
    return ownCpuMs(this.#inspectorUrl, this.name, run);
  }

  /** Runs something and returns the most memory that the Worker's JavaScript had meanwhile (bytes). */
  async heapBytesMax(run: () => Promise<void>): Promise<number> {
    return heapBytesMax(this.#inspectorUrl, this.name, run);
  }

  /** The memory of the Worker's Wasm, which never shrinks (bytes). */
  async memoryBytes(): Promise<number> {
    return (await request(`${this.#url}/__bench/memory`)).body;
  }

  async stop(): Promise<void> {
    await this.#stop();
  }
}

/** The processes of the Workers' runtime. */
function runtimes(): string[] {
  if (process.platform !== 'linux') return [];
  return readdirSync('/proc').filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readFileSync(`/proc/${pid}/stat`, 'utf8').includes('(workerd) ') && parentOf(pid) === process.pid;
    } catch {
      return false;
    }
  });
}

function parentOf(pid: string): number {
  return Number(readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/^.*\) /s, '').split(' ')[1]);
}

/** A module in TypeScript with its packages, for the runtime. */
async function bundled(entry: string, outfile: string): Promise<string> {
  const external = ['./index.js', 'cloudflare:workers'];
  await build({ entryPoints: [entry], outfile, bundle: true, format: 'esm', target: 'es2024', conditions: ['workerd', 'worker'], external, logLevel: 'warning' });
  return outfile;
}
