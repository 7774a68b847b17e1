// A whole stack: the built Worker in workerd, the development database and the provider model, on free ports, in a folder of
// its own. Nothing in here sleeps: it waits for conditions, and says which one did not come.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { buildDir, root } from '../../npm/lib/paths.mjs';
import { loadSecrets } from '../../npm/lib/secrets.mjs';
import { readSettings, workerVariables } from '../../npm/lib/settings.mjs';
import { connectWebhook, fireSchedule, migrate } from '../../npm/lib/stack.mjs';
import { endpointsOf, webhookVariables } from '../../npm/lib/webhook.mjs';
import { apart } from './apart.ts';
import { clockControl } from './clock-control.ts';
import { databaseControl, fromHrana, providerControl, request, toHrana } from './control.mjs';
import { startGate } from './object-gate.mjs';
import { freePort } from './ports.mjs';
import { startRuntime } from './runtime.mjs';

/** How long a condition may take to come true. Generous, for machines that compile at the same time. */
const UNTIL_TIMEOUT_MS = 30_000;

/** How often a condition is looked at. */
const UNTIL_POLL_MS = 100;

/** How long a queue waits for more messages. In production a second, which every mail of every test would wait. */
const BATCH_TIMEOUT_S = 0.1;

/**
 * Waits until `check` (which may be async) returns something truthy, and returns it. An error that it throws counts as
 * "not yet" and is told when the time is up; so does `what`, the condition in words.
 */
export async function until(check, { timeoutMs = UNTIL_TIMEOUT_MS, pollMs = UNTIL_POLL_MS, what = check.toString() } = {}) {
  const deadline = Date.now() + timeoutMs;
  let last;
  for (;;) {
    try {
      last = await check();
      if (last) return last;
    } catch (error) {
      last = error;
    }
    if (Date.now() > deadline) {
      const seen = last instanceof Error ? last.message : JSON.stringify(last);
      throw new Error(`not within ${timeoutMs / 1000} s: ${what}; last seen: ${seen}`);
    }
    await delay(pollMs);
  }
}

/**
 * Starts a stack, to be stopped in the test's `after`. The provider takes any pace. `vars` are laid over the Worker's
 * variables; a value of undefined takes one away. `consumer` is laid over both queue consumers (`{ maxRetries: 2 }`).
 * `databaseUrl` is an empty database that runs already: it has no faults. `build` is the folder of another build.
 * With `files: false` the Worker has no R2 binding. `webhookUrl` is its `APP_WEBHOOK_URL`, signed with `secrets.appWebhookSecret`;
 * `services` are its service bindings, each a function from a request to a response. With `isObject` the database is the Durable
 * Object, behind the same faults and counts unless `isGated` is false. `others` are further Workers, as Miniflare takes them.
 * With `hasWorker: false` the test starts the Worker.
 */
export async function startStack(options = {}) {
  const stack = new Stack(mkdtempSync(join(tmpdir(), 'sealpost-e2e-')));
  try {
    await stack.open(options);
    return stack;
  } catch (error) {
    await stack.stop();
    throw error;
  }
}

const servers = apart(import.meta.resolve('./servers.ts'));

/** Starts a `database` on a file, or a `provider` model. */
export async function startServer(kind, file) {
  const url = await servers(kind, file);
  return { url, stop: () => servers('stop', url) };
}

/** Marks the statements of the tests themselves, so that the Worker's requests can be counted without them. */
const PAST_THE_WORKER = '/* past the Worker */ ';

/** One running stack. */
class Stack {
  /** What runs, in the order in which it ends. */
  parts = [];

  constructor(home) {
    this.home = home;
  }

  /** Starts everything; `startStack` calls it. */
  async open({ vars = {}, consumer = {}, databaseUrl, build = buildDir, files = true, webhookUrl, services, others, isObject = false, isGated = true, hasWorker = true }) {
    this.secrets = loadSecrets(this.home);
    const { home } = this;
    const local = readSettings({ SEALPOST_PORT: String(await freePort()) });
    if (!databaseUrl) this.parts.unshift(await (isObject ? startGate(local.workerUrl) : startServer('database', join(home, 'outbox.db'))));
    databaseUrl ??= this.parts[0].url;
    if (!isObject) await migrate(databaseUrl);
    this.parts.unshift(await startServer('provider'));
    const providerUrl = this.parts[0].url;
    this.settings = { ...local, databaseUrl, providerUrl, inboxUrl: `${providerUrl}/` };
    this.database = databaseControl(databaseUrl);
    this.provider = providerControl(providerUrl);
    /** The faults of both servers, as their `/_/faults` takes them. */
    this.faults = { database: this.database.faults, provider: this.provider.faults };
    const endpoints = endpointsOf({ vars: { APP_WEBHOOK_URL: webhookUrl }, services: Object.keys(services ?? {}).map((binding) => ({ binding })) });
    const webhook = endpoints.length > 0 && webhookVariables(endpoints, this.secrets.appWebhookSecret);
    const object = isObject && { DATABASE_URL: undefined, TEST_GATE: isGated ? databaseUrl : undefined };
    this.profile = { vars, consumer, build, files, webhook, services, others, object };
    if (!hasWorker) return;
    await this.startWorker();
    // The first request migrates the object.
    if (isObject) await this.fetch('/health');
  }

  /**
   * Starts the Worker on the same port, once it has ended. What is given here replaces what it ran with before, and
   * stays for the next start. The queues of the local runtime live in memory: a new Worker starts with empty ones.
   * The bucket keeps its objects. `hasLimiter: false` leaves out the forms' rate limiter, for this start only.
   */
  async startWorker(vars = this.profile.vars, { build = this.profile.build, files = this.profile.files, hasLimiter = true } = {}) {
    this.profile = { ...this.profile, vars, build, files };
    this.worker = await startRuntime({
      home: this.home,
      name: 'sealpost',
      config: join(root, 'wrangler.toml'),
      main: join(build, 'index.js'),
      front: join(import.meta.dirname, 'front.mjs'),
      port: this.settings.workerPort,
      variables: { ...workerVariables(this.settings, this.secrets), ...this.profile.webhook, ...this.profile.object, ...vars },
      hasObject: Boolean(this.profile.object),
      services: this.profile.services,
      others: this.profile.others,
      consumer: { maxBatchTimeout: BATCH_TIMEOUT_S, ...this.profile.consumer },
      files,
      hasLimiter,
    });
  }

  /**
   * Starts a second Worker on the same database and provider, with variables, queues and a bucket of its own. Returns the stack as
   * it is seen from there: requests and ticks go to that Worker. It ends with the stack.
   */
  async startNeighbour(vars) {
    const neighbour = Object.create(this);
    neighbour.home = mkdtempSync(join(this.home, 'neighbour-'));
    const workerPort = await freePort();
    neighbour.settings = { ...this.settings, workerPort, workerUrl: `http://127.0.0.1:${workerPort}` };
    await neighbour.startWorker(vars);
    this.parts.unshift(neighbour.worker);
    return neighbour;
  }

  /** The Worker's clock: see clock.ts. */
  get clock() {
    return clockControl(this.settings.workerUrl);
  }

  /** An order to the module before the Worker: `queue` with `{ refuse }`, `send` with a list of `{ type, body }`, or `stop`. */
  async knock(order, body = {}) {
    const { status, body: consumer } = await this.fetch(`/__test/${order}`, { method: 'POST', body });
    if (status !== 200) throw new Error(`${order} was answered ${status}`);
    return consumer;
  }

  /** Lays these settings over those that the Worker started with, until the next call or start. A start would take seconds. */
  async configure(settings) {
    await this.knock('settings', settings);
  }

  /** Forgets what the servers were told and what they counted, between two tests; the data stays. */
  async calm() {
    await this.database.clearFaults();
    await this.database.release({ discard: true });
    await this.database.reset();
    await this.provider.clearFaults();
    await this.provider.release();
    await this.provider.reset();
  }

  /** Everything that the Worker has written to its log so far. */
  workerLog() {
    return readFileSync(join(this.home, 'logs', 'sealpost.log'), 'utf8');
  }

  /** Kills the Worker as a power cut would, and waits until nothing of it is left. */
  async killWorker() {
    await this.worker?.stop();
    this.worker = undefined;
  }

  /** Ends the Worker between two batches, so that no mail has to wait for the end of a claim. */
  async stopWorker() {
    if (this.worker) await until(async () => (await this.knock('stop')).batches === 0, { what: 'the last batch has ended' });
    await this.killWorker();
  }

  /** One request to the Worker: `{ status, headers, body }`, the body parsed where it is JSON. */
  async fetch(path, { method = 'GET', token, headers = {}, body } = {}) {
    const authorization = token ? { authorization: `Bearer ${token}` } : {};
    return request(this.settings.workerUrl + path, { method, body, headers: { ...authorization, ...headers } });
  }

  /** `POST /v1/intents` with the producer token. */
  async intents(list) {
    return this.fetch('/v1/intents', { method: 'POST', token: this.secrets.producerToken, body: { intents: list } });
  }

  /** `GET /v1/intents/{id}` with the producer token; the body alone. */
  async intent(id) {
    return (await this.fetch(`/v1/intents/${id}`, { token: this.secrets.producerToken })).body;
  }

  /**
   * Connects the provider's events to the Worker; with `auto` they follow every mail by themselves. `calm` ends it.
   */
  async webhooks({ auto = false, secret = this.secrets.webhookSecret } = {}) {
    await connectWebhook(this.settings.providerUrl, { url: this.settings.receiptsUrl, secret, auto });
  }

  /** Lets the provider send one event about a mail, by its message id; `more` may name `svixId`, `timestampS`, `secret`. */
  async deliver(id, type, data = {}, more = {}) {
    return this.provider.deliver({ id, type, data, ...more });
  }

  /** `POST /v1/receipts/resend` with these bytes and headers. */
  async receipt(body, headers) {
    return this.fetch('/v1/receipts/resend', { method: 'POST', headers, body });
  }

  /** The objects in the bucket `FILES`, as `{ key, size }`. To read or change one, take `await stack.worker.bucket()`. */
  async files() {
    const { objects } = await (await this.worker.bucket()).list();
    return objects.map(({ key, size }) => ({ key, size }));
  }

  /** Everything the provider accepted so far. */
  async accepted() {
    return this.provider.accepted();
  }

  /** One of those mails with its HTML and text. */
  async content({ id }) {
    return (await request(`${this.settings.providerUrl}/emails/${id}`, { headers: { authorization: `Bearer ${this.secrets.providerKey}`, 'user-agent': 'test' } })).body;
  }

  /** Every request the provider saw so far. */
  async requests() {
    return this.provider.requests();
  }

  /** What the database server counted since its last reset. */
  async counters() {
    return this.database.counters();
  }

  /** How many requests the Worker made to the database since the last reset of the counters. */
  async workerRequests() {
    const { recent } = await this.counters();
    return recent.filter(({ firstSql }) => !firstSql?.startsWith(PAST_THE_WORKER)).length;
  }

  /** Fires the schedule once and returns when the handler has run to its end; fails where the runtime reports a failure. */
  async tick() {
    const { ok, detail } = await fireSchedule(this.settings.workerUrl);
    if (!ok) throw new Error(`the schedule failed: ${detail}`);
  }

  /** Runs one statement in the database, past the Worker; returns the rows as objects, integers as numbers or bigints. */
  async sql(sql, args = []) {
    const { status, body } = await request(`${this.settings.databaseUrl}/v3/pipeline`, {
      method: 'POST',
      headers: { authorization: `Bearer ${this.secrets.databaseToken}` },
      body: { requests: [{ type: 'execute', stmt: { sql: PAST_THE_WORKER + sql, args: args.map(toHrana), want_rows: true } }, { type: 'close' }] },
    });
    const answer = body?.results?.[0];
    if (answer?.type !== 'ok') throw new Error(`SQL failed (HTTP ${status}): ${JSON.stringify(answer ?? body)}`);
    const { cols, rows } = answer.response.result;
    return rows.map((row) => Object.fromEntries(row.map((value, index) => [cols[index].name, fromHrana(value)])));
  }

  /** Ends every part and removes the folder; SEALPOST_KEEP=1 keeps it, with the logs, and says where it is. */
  async stop() {
    await this.killWorker();
    for (const part of this.parts) await part.stop();
    if (process.env.SEALPOST_KEEP) process.stderr.write(`kept ${this.home}\n`);
    else rmSync(this.home, { recursive: true, force: true });
  }
}
