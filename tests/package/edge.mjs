// Stands in for Cloudflare's network in the deployment tests: runs the Worker that wrangler has uploaded to the mock
// API in workerd, with its bindings, secrets and queue consumers.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { convertV4MiniflareOptions, Miniflare } from 'miniflare';
import { exchange } from '../../npm/lib/http.mjs';
import { refusesAsNotReady, resolves, slowAddress } from './delays.ts';

const MODULE_TYPES = { 'application/javascript+module': 'ESModule', 'application/wasm': 'CompiledWasm' };

const TIMEOUT_MS = 60_000;

/**
 * A helper Worker runs beside the uploaded ones, and plays Cloudflare's part in three cases:
 *
 * - An app has dropped an entrypoint that is bound. Cloudflare then fails its calls, whereas workerd would refuse to
 *   start. Such a binding is pointed at the helper, whose every call fails.
 * - Cloudflare Email Service publishes a delivery event. The helper is a producer of the queues for that purpose.
 * - A new domain is not ready to send. The helper's `Email` throws then, and otherwise calls Miniflare's `send_email`.
 */
const HELPER_NAME = 'cloudflare';
const HELPER_SOURCE = `import { WorkerEntrypoint } from 'cloudflare:workers';
export default class extends WorkerEntrypoint {
  constructor() { throw new TypeError('The entrypoint was not found in this worker.'); }
}
export class Email extends WorkerEntrypoint {
  async send(mail) {
    const domain = (mail.from.email ?? mail.from).replace(/.*@|>/g, '');
    if (await (await this.env.REFUSES.fetch('http://account/' + domain)).json())
      throw Object.assign(new Error('Email sending is not ready.'), { code: 'E_EMAIL_SENDING_NOT_READY' });
    return this.env.EMAIL.send(mail);
  }
}`;

/** The helper's compatibility date. A recent one would make workerd load Node's modules at each start. */
const HELPER_DATE = '2025-01-01';

/**
 * Gives Sealpost's Worker, `name`, a URL. It responds with 404 until the Worker is uploaded to `account`, the mock API.
 *
 * - `app` names an app's Worker, which runs beside it.
 * - `home` is the folder for all state.
 * - `resendUrl` receives the requests to Resend, and `hosts` maps the account's workers.dev hosts to local URLs.
 * - `isDirect` turns both redirections off for Sealpost, because SMTP needs real sockets. All hosts must then be local.
 */
export async function startEdge({ account, name, app, home, resendUrl, hosts, isDirect }) {
  const edge = {
    /** The bodies of the requests to Resend. */
    toResend: [],
    logs: [],
    /** A test sets this to an old version of the Worker, which then keeps responding after a deployment. */
    lateVersion: undefined,
    /** Miniflare's `send_email` writes its mails below this folder. */
    sentFolder: mkdtempSync(join(home, 'sent-')),
  };
  const outbound = (request) => forwardOutbound(request, { account, name, hosts, resendUrl, edge });
  // The versions of both Workers that are running, and `started`, the promise of their runtime (a Miniflare).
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
    const queueProducers = Object.keys(options.queueConsumers);
    const helper = {
      name: HELPER_NAME,
      modules: true,
      script: HELPER_SOURCE,
      compatibilityDate: HELPER_DATE,
      // An error keeps its `code` on the way to the caller.
      compatibilityFlags: ['enhanced_error_serialization'],
      queueProducers,
      email: { send_email: [{ name: 'EMAIL' }] },
      serviceBindings: {
        REFUSES: ({ url }) => Response.json(refusesAsNotReady(account, new URL(url).pathname.slice(1))),
      },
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
        workers: [options, ...apps, helper],
      }),
    );
  }

  const servedVersion = () => edge.lateVersion ?? account.workers[name]?.rolledBackTo ?? account.workers[name];

  /** Returns the runtime, after restarting it if the deployed version of either Worker has changed. */
  function runtime() {
    const worker = servedVersion();
    const appWorker = account.workers[app];
    if (worker && (running?.worker !== worker || running.appWorker !== appWorker)) {
      const previousStopped = stopRuntime();
      running = { worker, appWorker, started: previousStopped.then(() => start(worker, appWorker)) };
    }
    return running?.started;
  }

  async function stopRuntime() {
    await (await running?.started)?.dispose();
  }

  async function forward(request) {
    const { method, headers, url } = request;
    const body = Buffer.concat(await request.toArray());
    const address = await (await runtime())?.ready;
    if (!address) return { status: 404, bytes: 'There is nothing here yet' };
    return exchange(address.origin + url, { method, headers, body, timeoutMs: TIMEOUT_MS });
  }

  const respond = slowAddress();
  const server = createServer(async (request, response) => {
    if (!resolves(account, request)) return response.destroy();
    const { status, bytes } = await respond(request, servedVersion()?.metadata.bindings ?? [], () => forward(request));
    return response.writeHead(status).end(bytes);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');

  return Object.assign(edge, {
    url: `http://127.0.0.1:${server.address().port}`,
    appUrl: async () => (await (await runtime()).unsafeGetDirectURL(app)).origin,
    /** Runs the Worker's cron trigger once, which workerd never does by itself. */
    tick: async () => (await (await runtime()).getWorker(name)).scheduled({ cron: '* * * * *' }),
    /** Sends a delivery event to each queue that is subscribed to its domain, as Cloudflare Email Service does. */
    async tellDelivered(messageId, recipient) {
      const event = {
        type: 'cf.email.sending.message.delivered',
        payload: { eventId: randomUUID(), messageId, recipient },
        metadata: { eventTimestamp: new Date().toISOString() },
      };
      for (const { source, destination, events, enabled } of account.subscriptions) {
        // A message's id ends with the sender's domain.
        if (messageId.split('_').at(-1).toLowerCase() !== source.domain) continue;
        // In the mock API, a queue's id is `id-` and its name.
        const queue = await (await runtime()).getQueueProducer(destination.queue_id.replace('id-', ''), HELPER_NAME);
        if (enabled && events.includes('message.delivered')) await queue.send(event);
      }
    },
    /** Deletes the Worker with its secrets and its Durable Object. Its queues stay. */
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
  return new Response(forwarded.bytes.length > 0 ? forwarded.bytes : null, { status: forwarded.status });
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
    serviceBindings: {
      ...byName('service', ({ service, entrypoint, props }) =>
        !entrypoint || account.workers[service].entrypoints.includes(entrypoint)
          ? { name: service, entrypoint, props }
          : HELPER_NAME,
      ),
      ...byName('send_email', () => ({ name: HELPER_NAME, entrypoint: 'Email' })),
    },
    ratelimits: byName('ratelimit', ({ namespace_id, simple }) => ({ namespace_id, simple })),
    durableObjects: byName('durable_object_namespace', ({ class_name: className }) => ({ className, useSQLite: true })),
    d1Databases: byName('d1', ({ database_id, id }) => database_id ?? id),
    r2Buckets: byName('r2_bucket', ({ bucket_name }) => bucket_name),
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
