// Stands in for Cloudflare's network in the deployment tests: runs the Worker that wrangler has uploaded to the mock
// API in workerd, with its bindings, secrets and queue consumers.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { convertV4MiniflareOptions, Miniflare } from 'miniflare';
import { exchange } from '../../npm/lib/http.mjs';

const MODULE_TYPES = { 'application/javascript+module': 'ESModule', 'application/wasm': 'CompiledWasm' };

const TIMEOUT_MS = 60_000;

/**
 * The source of a helper Worker, "cloudflare", whose every call fails. Bindings to a missing entrypoint are pointed at
 * it, because Cloudflare accepts such a binding and fails its calls, whereas workerd would refuse to start.
 */
const HELPER_SOURCE = `import { WorkerEntrypoint } from 'cloudflare:workers';
export default class extends WorkerEntrypoint {
  constructor() { throw new TypeError('The entrypoint was not found in this worker.'); }
}`;

/** The helper's compatibility date. A recent one would make workerd load Node's modules at each start. */
const HELPER_DATE = '2025-01-01';

/**
 * Gives the Worker `name` a URL, which responds with 404 until the upload to `account`, the mock API. It then runs the
 * deployed version, or `lateVersion` if a test sets that. The Worker `app` runs beside it, at `appUrl`.
 *
 * Requests to Resend go to `resendUrl`, and their bodies into `toResend`. `hosts` maps the account's workers.dev hosts
 * to local URLs. `isDirect` turns both redirections off so that sockets work; all hosts must then be local.
 *
 * All state is stored in the folder `home`. Miniflare's `send_email` writes below `sentFolder`.
 */
export async function startEdge({ account, name, app, home, resendUrl, hosts, isDirect }) {
  const edge = { toResend: [], logs: [], lateVersion: undefined, sentFolder: mkdtempSync(join(home, 'sent-')) };
  const outbound = (request) => forwardOutbound(request, { account, name, hosts, resendUrl, edge });
  let running;

  async function start(worker, appWorker) {
    const apps = [];
    if (appWorker)
      apps.push({
        ...(await workerOptions(account, app, appWorker)),
        outboundService: outbound,
        unsafeDirectSockets: [{ host: '127.0.0.1' }],
      });
    const options = {
      ...(await workerOptions(account, name, worker)),
      outboundService: isDirect ? undefined : outbound,
    };
    // The helper Worker may write to every queue, so that `tellDelivered` can publish events through it.
    const queueProducers = Object.keys(options.queueConsumers);
    const cloudflare = {
      name: 'cloudflare',
      modules: true,
      script: HELPER_SOURCE,
      compatibilityDate: HELPER_DATE,
      queueProducers,
    };
    const handleStructuredLogs = ({ message }) => edge.logs.push(message);
    const shared = {
      host: '127.0.0.1',
      cf: false,
      logRequests: false,
      resourceTmpPath: edge.sentFolder,
      handleStructuredLogs,
    };
    return new Miniflare(
      convertV4MiniflareOptions({
        ...shared,
        resourcePersistencePath: join(home, `state-${name}`),
        workers: [options, ...apps, cloudflare],
      }),
    );
  }

  /** Returns the runtime, after restarting it if the deployed version of either Worker has changed. */
  function runtime() {
    const worker = edge.lateVersion ?? account.workers[name]?.rolledBackTo ?? account.workers[name];
    const appWorker = account.workers[app];
    if (worker && (running?.worker !== worker || running.appWorker !== appWorker))
      running = { worker, appWorker, started: stopRuntime().then(() => start(worker, appWorker)) };
    return running?.started;
  }

  async function stopRuntime() {
    await (await running?.started)?.dispose();
  }

  const server = createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray());
    const address = await (await runtime())?.ready;
    if (!address) return response.writeHead(404).end('There is nothing here yet');
    const forwarded = await exchange(address.origin + request.url, {
      method: request.method,
      headers: request.headers,
      body,
      timeoutMs: TIMEOUT_MS,
    });
    return response.writeHead(forwarded.status).end(forwarded.bytes);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');

  return Object.assign(edge, {
    url: `http://127.0.0.1:${server.address().port}`,
    appUrl: async () => (await (await runtime()).unsafeGetDirectURL(app)).origin,
    /** Runs the Worker's cron trigger once, which workerd never does by itself. */
    tick: async () => (await (await runtime()).getWorker(name)).scheduled({ cron: '* * * * *' }),
    /** Sends a delivery event to each subscribed queue, as Cloudflare Email Service does. */
    async tellDelivered(messageId, recipient) {
      const event = {
        type: 'cf.email.sending.message.delivered',
        payload: { eventId: randomUUID(), messageId, recipient },
        metadata: { eventTimestamp: new Date().toISOString() },
      };
      for (const { destination, events } of account.subscriptions) {
        const queue = await (await runtime()).getQueueProducer(destination.queue_id.replace('id-', ''), 'cloudflare');
        if (events.includes('message.delivered')) await queue.send(event);
      }
    },
    /** Deletes the Worker with its secrets and its object. Its queues stay. */
    async delete() {
      await stopRuntime();
      running = undefined;
      delete account.workers[name];
      for (const queue of Object.values(account.queues))
        queue.consumers = queue.consumers.filter(({ script }) => script !== name);
      rmSync(join(home, `state-${name}`), { recursive: true });
    },
    async stop() {
      server.close();
      await stopRuntime();
    },
  });
}

/** Handles the Workers' outgoing requests: redirects known hosts to their mocks, and blocks all but local ones. */
async function forwardOutbound(request, { account, name, hosts, resendUrl, edge }) {
  const { host, origin } = new URL(request.url);
  const isInZone = host.endsWith(`.${account.subdomain}.workers.dev`);
  // Cloudflare's response to a Worker that calls another of its zone without this flag.
  if (isInZone && !account.workers[name].metadata.compatibility_flags?.includes('global_fetch_strictly_public'))
    return new Response('error code: 1042', { status: 404 });
  let mockOrigin;
  if (isInZone) mockOrigin = hosts[host];
  else if (host === 'api.resend.com') mockOrigin = resendUrl;
  const url = request.url.replace(origin, mockOrigin || origin);
  if (!url.startsWith('http://127.0.0.1:')) return new Response(null, { status: 502 });
  const body = Buffer.from(await request.arrayBuffer());
  if (host === 'api.resend.com') edge.toResend.push(JSON.parse(body));
  const forwarded = await exchange(url, {
    method: request.method,
    headers: Object.fromEntries(request.headers),
    body,
    timeoutMs: TIMEOUT_MS,
  });
  return new Response(forwarded.bytes, { status: forwarded.status });
}

/** Converts an uploaded Worker into Miniflare's options. */
async function workerOptions(account, name, { metadata, modules, secrets }) {
  const bindingsOfType = (type) => metadata.bindings.filter((binding) => binding.type === type);
  const byName = (type, value) =>
    Object.fromEntries(bindingsOfType(type).map((binding) => [binding.name, value(binding)]));
  const consumers = Object.values(account.queues).flatMap((queue) =>
    queue.consumers.filter(({ script }) => script === name).map((consumer) => [queue.queue_name, consumer]),
  );
  const code = modules.filter(([, file]) => file.type in MODULE_TYPES);
  const isMain = ([path]) => path === metadata.main_module;
  // Miniflare treats the first module as the main one.
  const files = [...code.filter(isMain), ...code.filter((module) => !isMain(module))];
  return {
    name,
    compatibilityDate: metadata.compatibility_date,
    compatibilityFlags: metadata.compatibility_flags,
    modulesRoot: '/',
    modules: await Promise.all(
      files.map(async ([path, file]) => ({
        type: MODULE_TYPES[file.type],
        path: join('/', path),
        contents: Buffer.from(await file.arrayBuffer()),
      })),
    ),
    bindings: { ...byName('plain_text', ({ text }) => text), ...byName('json', ({ json }) => json), ...secrets },
    serviceBindings: byName('service', ({ service, entrypoint, props }) =>
      !entrypoint || account.workers[service].entrypoints.includes(entrypoint)
        ? { name: service, entrypoint, props }
        : 'cloudflare',
    ),
    ratelimits: byName('ratelimit', ({ namespace_id, simple }) => ({ namespace_id, simple })),
    durableObjects: byName('durable_object_namespace', ({ class_name: className }) => ({ className, useSQLite: true })),
    d1Databases: byName('d1', ({ database_id }) => database_id),
    r2Buckets: byName('r2_bucket', ({ bucket_name }) => bucket_name),
    email: { send_email: bindingsOfType('send_email').map((binding) => ({ name: binding.name })) },
    queueProducers: byName('queue', ({ queue_name }) => ({ queueName: queue_name })),
    queueConsumers: Object.fromEntries(
      consumers.map(([queue, { settings, dead_letter_queue: deadLetterQueue }]) => [
        queue,
        {
          maxBatchSize: settings.batch_size,
          maxBatchTimeout: settings.max_wait_time_ms / 1_000,
          maxRetries: settings.max_retries,
          deadLetterQueue,
        },
      ]),
    ),
  };
}
