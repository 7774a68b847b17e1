// A mock of the parts of Cloudflare's API that wrangler and Sealpost call during a deployment. Its responses follow
// wrangler's source and public reports; none is a recording.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { isReservation } from '../../npm/deploy/api.ts';
import { wranglerEnv } from '../../npm/lib/wrangler.mjs';
import { NOT_READY_SENDS } from './delays.ts';

/** The longest that a queue may keep messages on the free plan. */
const FREE_RETENTION_S = 86_400;
const FREE_CRONS_MAX = 5;
const DEPLOYED_VERSION_ID = '11111111-1111-1111-1111-111111111111';
const ZONE = '2'.repeat(32);

export const API_TOKEN = 'cloudflare-token';

const CREDENTIAL_NAMES =
  /^(APP_WEBHOOK_|AWS_|CLOUDFLARE_|CF_|SEALPOST_|DATABASE_|RESEND_|SMTP_|WEBHOOK_|KEY_SECRETS|RECIPIENT_SECRET|CI$|GITHUB_ACTIONS|WORKERS_CI|WRANGLER_CI|HTTPS?_PROXY)/i;

/** Unsets the developer's own credentials and settings, so that no test can reach a real account. */
const UNSET_CREDENTIALS = Object.fromEntries(
  Object.keys(process.env)
    .filter((name) => CREDENTIAL_NAMES.test(name))
    .map((name) => [name, undefined]),
);

const HOSTS = join(import.meta.dirname, 'quick', 'hosts.cjs');

/** Environment variables that point a command at this mock, and redirect each of `hosts` to a local address. */
export function accountEnv(account, home, hosts) {
  const redirection = {
    NODE_OPTIONS: `--require ${JSON.stringify(HOSTS)}`,
    SEALPOST_TEST_HOSTS: JSON.stringify(hosts),
  };
  return {
    ...UNSET_CREDENTIALS,
    ...wranglerEnv(home),
    ...redirection,
    XDG_CONFIG_HOME: home,
    CLOUDFLARE_API_BASE_URL: account.url,
    CLOUDFLARE_API_TOKEN: API_TOKEN,
    // A first deployment needs an address or this word. alarms.test.mjs tests that.
    ALARM_URL: 'none',
  };
}

class ApiError extends Error {
  constructor(status, code, message) {
    super(message);
    Object.assign(this, { status, code });
  }
}

/**
 * Starts a mock account. Tests read its `queues`, `buckets`, `workers`, `subscriptions` and `writes` (every request
 * other than a GET), and may change these at any time:
 * - `isFree`, `hasR2`, `subdomain` and `zones` describe the account.
 * - `mayUseR2` and `accounts` (how many it reaches) describe the token.
 * - `sendingDomains` and `hasMailPreviews` are settings of Email Service. `notReady` has the number of mails that each
 *   newly enabled domain still refuses.
 * - Each upload waits for `beforeUpload`, and fails if `failsUploads` is set.
 * - `withoutVersion` is a Worker's name plus a subpath. Until the first upload, that path responds with "has no
 *   versions" instead of "does not exist".
 * - `staleCodes` are the errors that Sealpost's first reads of a new Worker get. delays.ts has the other delays.
 * - `domains` has the Worker of each custom domain.
 * - `hidesSettings` makes the Workers' bindings unreadable.
 * - Setting a Worker's `rolledBackTo` to an earlier value of that Worker simulates a rollback.
 */
export async function startAccount(overrides = {}) {
  const account = {
    queues: {},
    buckets: [],
    workers: {},
    subscriptions: [],
    writes: [],
    zones: [],
    domains: {},
    unknownNames: [],
    staleCodes: [10222],
    sendingDomains: [],
    notReady: {},
    isFree: false,
    hasR2: true,
    mayUseR2: true,
    accounts: 1,
    subdomain: 'acme',
    failsUploads: false,
    ...overrides,
  };
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url, 'http://127.0.0.1');
    // Strip the prefixes `/client/v4` and `/accounts/{id}`.
    const path = pathname.replace(/^\/client\/v4(\/accounts\/[^/]+(?=\/))?/, '');
    const body = new Response(Buffer.concat(await request.toArray()), {
      headers: { 'content-type': request.headers['content-type'] ?? '' },
    });
    if (request.method !== 'GET') account.writes.push(`${request.method} ${path}`);
    // The tests reuse wrangler processes, which must not keep a connection for their next command.
    response.setHeader('connection', 'close');
    const send = (status, envelope) =>
      response
        .writeHead(status, { 'content-type': 'application/json' })
        .end(JSON.stringify({ messages: [], ...envelope }));
    try {
      if (request.headers.authorization !== `Bearer ${API_TOKEN}`)
        throw path.endsWith('/verify')
          ? new ApiError(401, 1000, 'Invalid API Token')
          : new ApiError(403, 9109, 'Invalid access token');
      // Only Sealpost sends no user agent. A read by wrangler would use the delay up unnoticed.
      const reads = !request.headers['user-agent'] && /^\/workers\/scripts\/([^/]+)\/settings$/.exec(path)?.[1];
      const staleCode = reads && account.workers[reads]?.staleCodes?.shift();
      if (staleCode) throw new ApiError(404, staleCode, 'This Worker has no versions, or does not exist.');
      const result = await respond(account, request.method, path, searchParams, body);
      const page = Array.isArray(result) && {
        result_info: { page: 1, per_page: 100, count: result.length, total_count: result.length, total_pages: 1 },
      };
      send(200, { success: true, errors: [], result, ...page });
    } catch ({ status = 500, code, message }) {
      send(status, { success: false, errors: [{ code, message }], result: null });
    }
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return Object.assign(account, {
    url: `http://127.0.0.1:${server.address().port}/client/v4`,
    stop: () => server.close(),
  });
}

async function respond(account, method, path, query, body) {
  const accounts = Array.from({ length: account.accounts }, (_, index) => ({
    id: String(index + 1).repeat(32),
    name: `Account ${index + 1}`,
  }));
  switch (`${method} ${path}`) {
    case 'GET /user/tokens/verify':
      return { id: 'token', status: 'active' };
    case 'GET /user':
      return { email: 'owner@example.com' };
    case 'GET /accounts':
      return accounts;
    case 'GET /memberships':
      return accounts.map((each) => ({ account: each, roles: [] }));
    case 'GET /queues': {
      const names = query.getAll('name');
      return Number(query.get('page')) > 1
        ? []
        : Object.values(account.queues).filter(({ queue_name: name }) => names.length === 0 || names.includes(name));
    }
    case 'POST /queues': {
      const { queue_name: name, settings, jurisdiction } = await body.json();
      checkRetention(account, settings);
      const users = { producers: [], consumers: [], producers_total_count: 0, consumers_total_count: 0 };
      account.queues[name] = {
        queue_id: `id-${name}`,
        queue_name: name,
        settings,
        jurisdiction,
        created_on: '',
        modified_on: '',
        ...users,
      };
      return account.queues[name];
    }
    case 'GET /event_subscriptions/subscriptions': {
      const [page, size] = [Number(query.get('page') ?? 1), Number(query.get('per_page') ?? 20)];
      return account.subscriptions
        .filter(({ destination }) => !query.has('queue_id') || destination.queue_id === query.get('queue_id'))
        .slice((page - 1) * size, page * size);
    }
    case 'POST /event_subscriptions/subscriptions': {
      const subscription = await body.json();
      if (account.subscriptions.some(({ source }) => source.domain === subscription.source.domain))
        throw new ApiError(405, 10405, 'We currently do not support multiple subscriptions on the same resource.');
      account.subscriptions.push({ id: String(account.subscriptions.length), ...subscription });
      return account.subscriptions.at(-1);
    }
    case 'GET /zones':
      return account.zones.filter((name) => name === query.get('name')).map((name) => ({ id: ZONE, name }));
    case `GET /zones/${ZONE}/email/sending/subdomains`:
      return account.sendingDomains.map((name) => ({
        name,
        enabled: true,
        preview_enabled: Boolean(account.hasMailPreviews),
      }));
    case `POST /zones/${ZONE}/email/sending/subdomains`:
      account.sendingDomains.push((await body.json()).name);
      account.notReady[account.sendingDomains.at(-1)] = NOT_READY_SENDS;
      return { name: account.sendingDomains.at(-1), enabled: true };
    case 'GET /d1/database':
      return [];
    case 'POST /d1/database':
      return { uuid: `id-${(await body.json()).name}` };
    case 'GET /workers/domains':
    case 'GET /workers/domains/records':
      return Object.entries(account.domains)
        .map(([hostname, service]) => ({ hostname, service }))
        .filter((domain) => ['hostname', 'service'].every((key) => !query.has(key) || query.get(key) === domain[key]));
    case `GET /zones/${ZONE}/workers/routes`:
      return [];
    case 'GET /workers/subdomain':
      if (!account.subdomain) throw new ApiError(404, 10007, 'This account has no workers.dev subdomain');
      return { subdomain: account.subdomain };
  }
  if (method === 'PATCH' && path.startsWith('/event_subscriptions/'))
    return Object.assign(
      account.subscriptions.find(({ id }) => id === path.split('/')[3]),
      await body.json(),
    );
  const queueById = Object.values(account.queues).find(({ queue_id: id }) => path === `/queues/${id}`);
  if (method === 'GET' && queueById) return queueById;
  if (method === 'PATCH' && path.startsWith('/queues/')) return updateQueue(account, path.split('/')[2], body);
  if (path.startsWith('/d1/database/')) throw new ApiError(404, 7404, 'The database could not be found');
  if (path.startsWith('/r2/buckets')) return handleBucket(account, method, path.split('/')[3], body);
  const [, queue] = /^\/queues\/id-([^/]+)\/consumers/.exec(path) ?? [];
  if (queue && method !== 'GET') {
    const consumer = await body.json();
    account.queues[queue].consumers = [{ ...consumer, script: consumer.script_name, consumer_id: 'consumer' }];
    return {};
  }
  const [, kind, name, subpath] = /^\/workers\/(scripts|services|workers)\/([^/]+)(.*)$/.exec(path) ?? [];
  if (!name) throw new ApiError(404, 7003, `No route for ${method} ${path}`);
  // These `buckets` are groups of static files to upload, unrelated to R2. An empty list means that none is needed.
  if (subpath === '/assets-upload-session') return { buckets: [], jwt: 'e30.e30.' };
  const isUpload = `${method} ${subpath}` === 'PUT ' || `${method} ${subpath}` === 'POST /versions';
  return isUpload
    ? upload(account, name, await body.formData())
    : handleWorker(account, method, { kind, name, subpath }, body);
}

function checkRetention({ isFree }, settings) {
  if (isFree && settings?.message_retention_period > FREE_RETENTION_S)
    throw new ApiError(400, 100128, `message_retention_period must be between 60 and ${FREE_RETENTION_S} seconds`);
}

async function updateQueue(account, id, body) {
  const { settings } = await body.json();
  checkRetention(account, settings);
  const queue = Object.values(account.queues).find((each) => each.queue_id === id);
  return Object.assign(queue, { settings: { ...queue.settings, ...settings } });
}

async function handleBucket(account, method, bucketName, body) {
  if (!account.mayUseR2) throw new ApiError(403, 10000, 'Authentication error');
  if (!account.hasR2) throw new ApiError(403, 10042, 'Please enable R2 through the Cloudflare Dashboard.');
  if (method === 'GET') {
    if (!account.buckets.includes(bucketName)) throw new ApiError(404, 10006, 'The specified bucket does not exist.');
    return { name: bucketName };
  }
  const { name } = await body.json();
  if (account.buckets.includes(name))
    throw new ApiError(409, 10004, 'The bucket you tried to create already exists, and you own it.');
  account.buckets.push(name);
  return { name };
}

/**
 * Handles `/workers/{kind}/{name}{subpath}`, except for uploads. The API shows the same Worker under three kinds:
 * - `services` has its last Durable Object migration.
 * - `workers` has its workers.dev address.
 * - `scripts` has everything else, by `subpath`. An unknown subpath gets `{}`.
 *
 * A write to `/subdomain` or `/schedules` is applied first, and then gets the same response as a read.
 */
async function handleWorker(account, method, { kind, name, subpath }, body) {
  const worker = account.workers[name];
  if (!worker && name + subpath === account.withoutVersion)
    throw new ApiError(404, 10222, 'This Worker has no versions.');
  if (!worker)
    throw new ApiError(404, kind === 'services' ? 10090 : 10007, 'This Worker does not exist on your account.');
  if (subpath.startsWith('/secrets') && method !== 'GET') {
    const { name: secret = subpath.split('/')[2], text } = method === 'PUT' ? await body.json() : {};
    // A changed secret is a new version of the Worker.
    account.workers[name] = { ...worker, secrets: { ...worker.secrets, [secret]: text } };
    if (method === 'DELETE') delete account.workers[name].secrets[secret];
    return { name: secret, type: 'secret_text' };
  }
  // Unless the request says otherwise, preview URLs are enabled together with the workers.dev address.
  if (subpath === '/subdomain' && method === 'POST') {
    const { enabled, previews_enabled: hasPreviews = enabled } = await body.json();
    worker.isPublic = enabled;
    worker.hasPreviews = hasPreviews;
  }
  if (subpath === '/domains/changeset') return { added: [], removed: [], updated: [], conflicting: [] };
  if (subpath === '/domains/records')
    for (const { hostname } of (await body.json()).origins) account.domains[hostname] = name;
  if (subpath === '/schedules' && method === 'PUT') {
    const schedules = await body.json();
    const all = Object.values(account.workers).flatMap((each) =>
      each === worker ? schedules : (each.schedules ?? []),
    );
    if (account.isFree && all.length > FREE_CRONS_MAX)
      throw new ApiError(400, 10072, 'workers.api.error.too_many_crons');
    worker.schedules = schedules;
  }
  const subdomain = { enabled: Boolean(worker.isPublic), previews_enabled: Boolean(worker.hasPreviews) };
  if (kind === 'services')
    return {
      default_environment: {
        environment: 'production',
        script: { tag: 'tag', tags: [], last_deployed_from: 'wrangler', migration_tag: worker.migrationTag },
      },
    };
  if (kind === 'workers')
    return {
      name,
      subdomain: {
        ...subdomain,
        ...(account.subdomain && { url: `https://${name}.${account.subdomain}.workers.dev` }),
      },
    };
  const secretsOf = ({ secrets }) => Object.keys(secrets).map((secret) => ({ name: secret, type: 'secret_text' }));
  const bindingsOf = (version) => ({
    bindings: [...version.metadata.bindings.filter(({ type }) => type !== 'secret_text'), ...secretsOf(version)],
  });
  if (subpath === '/settings' && account.hidesSettings) throw new ApiError(500, 10013, 'An unknown error has occurred');
  // After a rollback, the newest version is not the deployed one.
  if (subpath === '/versions') return { items: [{ id: worker.rolledBackTo ? 'newer' : DEPLOYED_VERSION_ID }] };
  const deployed = worker.rolledBackTo ?? worker;
  const script = { named_handlers: deployed.entrypoints?.map((each) => ({ name: each })) };
  if (subpath === `/versions/${DEPLOYED_VERSION_ID}`)
    return { id: DEPLOYED_VERSION_ID, metadata: {}, resources: { ...bindingsOf(deployed), script } };
  const deployments = account.hidesSettings
    ? []
    : [{ id: 'deployment', versions: [{ version_id: DEPLOYED_VERSION_ID, percentage: 100 }] }];
  const results = {
    '/secrets': secretsOf(worker),
    '/subdomain': subdomain,
    '/deployments': { id: 'deployment', deployments },
    '/settings': bindingsOf(worker),
  };
  return results[subpath] ?? {};
}

/**
 * Stores an uploaded Worker in `account.workers`, unless it binds a bucket or another Worker that does not exist.
 * Its field `secrets` has all its secrets, and `uploaded` only those that came with this upload.
 */
async function upload(account, name, form) {
  const part = form.get('metadata');
  const metadata = JSON.parse(typeof part === 'string' ? part : await part.text());
  // The tests' hooks apply to real Workers, not to the empty one with which a first deployment begins.
  if (!isReservation(metadata.bindings)) {
    await account.beforeUpload?.(name);
    if (account.failsUploads) throw new ApiError(400, 10013, 'An unknown error has occurred');
  }
  for (const { bucket_name: bucket } of metadata.bindings.filter(({ type }) => type === 'r2_bucket')) {
    if (!account.hasR2 || !account.buckets.includes(bucket))
      throw new ApiError(400, 10085, `R2 bucket '${bucket}' not found.`);
  }
  // A service binding needs its Worker to exist. Reports differ on a missing entrypoint, so the mock is strict.
  for (const { name: binding, service, entrypoint } of metadata.bindings.filter(({ type }) => type === 'service')) {
    if (service !== name && entrypoint && account.workers[service]?.entrypoints?.includes(entrypoint) === false)
      throw new ApiError(400, 10021, `Service binding '${binding}' references a missing entrypoint '${entrypoint}'.`);
    if (service !== name && !account.workers[service])
      throw new ApiError(
        400,
        10143,
        `Service binding '${binding}' references Worker '${service}' which was not found.`,
      );
  }
  // The Worker's entrypoints are its named exports, which the bundler lists in a final `export { a as B, C }`.
  const exportList = [...(await form.get(metadata.main_module).text()).matchAll(/\bexport ?\{([^}]*)\}/g)].at(-1)?.[1];
  const previous = account.workers[name];
  // An upload replaces all bindings, with two exceptions: one of type `inherit` takes its previous value, and
  // `keep_bindings` lists types to carry over, such as secrets (`secret_text`) and variables (`plain_text`).
  const inherited = (binding) =>
    previous?.metadata.bindings.find((old) => old.name === binding.name && old.type !== 'secret_text') ?? binding;
  metadata.bindings = metadata.bindings.map((binding) => (binding.type === 'inherit' ? inherited(binding) : binding));
  const uploaded = Object.fromEntries(
    metadata.bindings.filter(({ type }) => type === 'secret_text').map((secret) => [secret.name, secret.text]),
  );
  const secrets = { ...(metadata.keep_bindings?.includes('secret_text') && previous?.secrets), ...uploaded };
  const isCarriedOverVariable = (old) =>
    old.type === 'plain_text' &&
    metadata.keep_bindings?.includes(old.type) &&
    !metadata.bindings.some((each) => each.name === old.name);
  metadata.bindings.push(...(previous?.metadata.bindings.filter(isCarriedOverVariable) ?? []));
  account.workers[name] = {
    staleCodes: [...account.staleCodes],
    ...previous,
    rolledBackTo: undefined,
    metadata,
    migrationTag: metadata.migrations?.new_tag ?? previous?.migrationTag,
    modules: [...form].filter(([each]) => each !== 'metadata'),
    entrypoints: exportList?.match(/\w+(?=\s*(,|$))/g).filter((each) => each !== 'default'),
    uploaded,
    secrets,
  };
  return {
    id: DEPLOYED_VERSION_ID,
    etag: 'etag',
    deployment_id: DEPLOYED_VERSION_ID.replaceAll('-', ''),
    startup_time_ms: 10,
    resources: { script: { etag: 'etag' } },
    metadata: {},
  };
}
