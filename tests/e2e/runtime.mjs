// Workers in workerd, run by Miniflare as `wrangler dev` runs them: with the date, queues and limits of a configuration file.
// Miniflare is a part of the test's own process, so that a Worker starts in half a second.
import { appendFileSync, mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, extname, join, relative } from 'node:path';
import { loadWrangler } from '../../npm/lib/wrangler.mjs';
import { CLOCK_MODULE } from './clock-control.ts';
import { convertV4MiniflareOptions, Miniflare } from './miniflare.ts';

const MODULE_TYPES = { '.js': 'ESModule', '.mjs': 'ESModule', '.wasm': 'CompiledWasm' };

// Only what is wrong is worth a line of wrangler's own.
process.env.WRANGLER_LOG ??= 'error';

/** What a configuration file says of its Worker, as Miniflare takes it. */
export const workerOptions = (config) => loadWrangler().unstable_getMiniflareWorkerOptions(config, '').workerOptions;

/**
 * Starts the Worker of a configuration file (`config`) on a port of 127.0.0.1 and returns it with `stop()`, which kills
 * workerd as a power cut would. `main` is its first module, beside the others; `front` is the file of one that takes its
 * place there. `variables` are laid over those of the file, `consumer` over every queue consumer. Workers with the same
 * `home` find each other by their names. At `inspectorPort`, if there is one, V8's inspector can be reached. R2 objects stay
 * in `home`, and `bucket()` is the binding `FILES`; with `files: false` the Worker has no bucket. `services` are further service bindings.
 * With `hasObject` it has the Durable Object `DATABASE`, whose data stays in `home`. `others` are Workers beside it, which
 * `other(name)` reaches. `d1()` is the binding `DB`, whose data stays in `home` too.
 */
export async function startRuntime({ home, name, config, main, front, port, variables, consumer, services = {}, inspectorPort, files: hasFiles = true, hasLimiter = true, hasObject, others = /** @type {object[]} */ ([]) }) {
  // The types of modules are given with each of them, below.
  const { modulesRules, queueConsumers, ...options } = workerOptions(config);
  const folder = dirname(main);
  const files = readdirSync(folder, { recursive: true }).map((file) => join(folder, file)).filter((file) => MODULE_TYPES[extname(file)]);
  const modules = [main, ...files.filter((file) => file !== main)].map((path) => ({ type: MODULE_TYPES[extname(path)], path, contents: readFileSync(path) }));
  const binding = join(import.meta.dirname, '..', '..', 'npm', 'lib', 'binding.mjs');
  modules.push({ type: 'ESModule', path: join(folder, 'binding.mjs'), contents: readFileSync(binding) });
  const clock = join(folder, 'clock.js');
  if (!files.includes(clock)) modules.push({ type: 'ESModule', path: clock, contents: CLOCK_MODULE });
  if (front) modules.push({ type: 'ESModule', path: join(folder, 'daily-limits.mjs'), contents: readFileSync(join(import.meta.dirname, 'daily-limits.mjs')) });
  if (front) modules.unshift({ type: 'ESModule', path: join(folder, 'front.mjs'), contents: readFileSync(front) });
  const logs = join(home, 'logs');
  mkdirSync(logs, { recursive: true });
  const runtime = new Miniflare(
    convertV4MiniflareOptions({
      host: '127.0.0.1',
      port,
      // The values of Request.cf would be fetched from the internet.
      cf: false,
      logRequests: false,
      inspectorPort,
      // The path that fires the schedule.
      unsafeTriggerHandlers: true,
      unsafeDevRegistryPath: join(home, 'registry'),
      resourcePersistencePath: join(home, 'state', name),
      handleStructuredLogs: ({ message }) => appendFileSync(join(logs, `${name}.log`), `${message}\n`),
      workers: [
        {
          ...options,
          ...(!hasFiles && { r2Buckets: {} }),
          ...(!hasLimiter && { ratelimits: {} }),
          ...(hasObject && { durableObjects: { DATABASE: { className: 'SealpostDatabase', useSQLite: true } } }),
          ...(variables?.TEST_PAGES && { compatibilityFlags: [...(options.compatibilityFlags ?? []), 'experimental'] }),
          name,
          serviceBindings: { ...options.serviceBindings, ...services },
          modules,
          modulesRoot: folder,
          bindings: Object.fromEntries(Object.entries({ ...options.bindings, ...variables }).filter(([, value]) => value !== undefined)),
          queueConsumers: Object.fromEntries(Object.entries(queueConsumers ?? {}).map(([queue, keys]) => [queue, { ...keys, ...consumer }])),
        },
        ...others,
      ],
    }),
  );
  await runtime.ready.catch(async (error) => {
    // Its servers would keep the test's process alive. It fails with the same error.
    await runtime.dispose().catch(() => {});
    throw error;
  });
  return { stop: () => runtime.dispose(), bucket: () => runtime.getR2Bucket('FILES'), d1: () => runtime.getD1Database('DB'), other: (other) => runtime.getWorker(other) };
}
