// Measures the CPU time of the Worker's start-up and of single invocations, both of which Cloudflare limits. The
// outboxes compared are Sealpost on Turso, Sealpost on a Durable Object, and the minimal "peer" in peer/.
import { appendFileSync, cpSync, mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../npm/lib/paths.mjs';
import { say } from '../npm/lib/say.mjs';
import type { Outbox } from './outbox.ts';
import type { Stack } from './stack.ts';
import { inTurns, median, type Result } from './table.ts';

/** How often each kind of invocation is measured in a new isolate (Worker instance), and in a warm one. */
const COLD_RUNS = 3;
const WARM_RUNS = 3;
/** How many requests without work are timed for one median: of the runtime's overhead, or of a Wasm replacement. */
const EMPTY_REQUESTS = 20;
/** How long to let an invocation finish before checking on it, since polling would add to the CPU time. */
const FINISH_MS = 200;
/** The `max_batch_size` for Cloudflare's free plan (docs/reference-deployment.md). */
const FREE_PLAN_BATCH = 5;
/** The large project has this many copies of the starter's `receipt` template, each with these extra languages. */
const LARGE_TEMPLATES = 40;
const LANGUAGES = 'cs da el es fi fr hu it ja ko nb nl pl pt ro sv tr uk'.split(' ');

/** Measures each kind of invocation cold and warm, minus the runtime's overhead for an empty request. */
export async function invocationCpu(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider();
  const sealposts = await stack.sealpostOnEachDatabase(provider, { variables: { PACE_PER_SECOND: '0' } });
  const [onTurso, onObject] = sealposts;
  const peer = await stack.peer(provider);
  const allOutboxes = [...sealposts, peer];
  const kinds = [
    {
      name: 'request',
      what: 'a request for one mail',
      outboxes: allOutboxes,
      invoke: (outbox: Outbox) => outbox.post(provider.mails(1, 'ordinary')),
    },
    {
      name: 'code',
      what: 'a request for a sign-in code',
      outboxes: sealposts,
      invoke: (outbox: Outbox) => outbox.post(provider.mails(1, 'sign_in')),
    },
    {
      name: 'delivery',
      what: `a delivery of ${FREE_PLAN_BATCH} mails`,
      outboxes: allOutboxes,
      prepare: (outbox: Outbox) => outbox.post(provider.mails(FREE_PLAN_BATCH, 'ordinary')),
      invoke: async (outbox: Outbox) => {
        await outbox.queue.hold(false);
        await outbox.queue.flush();
      },
    },
    // A tick is one run of the Worker's cron job.
    { name: 'tick', what: 'an idle tick', outboxes: sealposts, invoke: (outbox: Outbox) => outbox.tick() },
  ];
  // The Durable Object migrates its schema on its first request, which must not be measured.
  for (const outbox of sealposts) await outbox.tick();
  const results: Result[] = [];
  for (const { name, what, outboxes, prepare, invoke } of kinds) {
    /**
     * Returns the CPU time of one invocation. The queue is held, so that no unrelated delivery adds to it. `isFirst`
     * restarts the Worker beforehand, so that the invocation is the first of its isolate.
     */
    const measureOnce = async (outbox: Outbox, { isFirst = false, isProfiled = false } = {}): Promise<number> => {
      await outbox.queue.hold(true);
      await prepare?.(outbox);
      await outbox.untilFinished();
      if (isFirst) await outbox.restart();
      const emptyMs = await emptyRequestMs(outbox, `${provider.url}/_/state`);
      const cpuBefore = outbox.cpuMs();
      let cpuAfter = cpuBefore;
      const run = async (): Promise<void> => {
        await invoke(outbox);
        do {
          await sleep(FINISH_MS);
          cpuAfter = outbox.cpuMs();
        } while ((await outbox.state()).unfinished > 0);
      };
      if (isProfiled) say((await outbox.profile(`first-${name}`, run)).join('\n'));
      else await run();
      await outbox.queue.hold(false);
      await outbox.untilIdle();
      return cpuAfter - cpuBefore - emptyMs;
    };
    if (stack.run.isProfiled && onTurso) await measureOnce(onTurso, { isFirst: true, isProfiled: true });
    const toResult = (when: string, times: number[][]): Result => {
      const medianOf = (outbox: Outbox | undefined): number | undefined =>
        outbox && outboxes.includes(outbox) ? median(times[outboxes.indexOf(outbox)] ?? []) : undefined;
      return {
        what: `CPU time for ${what}: ${when}`,
        unit: 'ms',
        sealpost: medianOf(onTurso) ?? Number.NaN,
        object: medianOf(onObject),
        peer: medianOf(peer),
      };
    };
    const coldTimes = await inTurns(COLD_RUNS, outboxes, (outbox) => measureOnce(outbox, { isFirst: true }));
    const warmTimes = await inTurns(WARM_RUNS, outboxes, measureOnce);
    results.push(toResult("an isolate's first invocation", coldTimes), toResult('a later one', warmTimes));
  }
  await provider.untilAllAccepted();
  return results;
}

/**
 * Measures, for a new and a large project, the start-up and the replacement of the Wasm instance that follows when
 * Cloudflare kills an invocation for its CPU time.
 */
export async function startUpCpu(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider();
  const results: Result[] = [];
  for (const [what, templates] of [
    ['a new project', 0],
    // The starter's template already has two languages.
    [`${LARGE_TEMPLATES} more templates in ${LANGUAGES.length + 2} languages`, LARGE_TEMPLATES],
  ] as const) {
    const outbox = await stack.sealpost(provider, {
      main: stack.run.build.forProject(createProject(stack.run.home, templates)),
    });
    const starts = await inTurns(COLD_RUNS, [outbox], async () => {
      await outbox.restart();
      await outbox.ping();
      return outbox.cpuMs();
    });
    const emptyMs = await emptyRequestMs(outbox, `${provider.url}/_/state`);
    const recoveries = await inTurns(EMPTY_REQUESTS, [outbox], async () => {
      // Mark the Wasm instance as broken, so that the next request has to replace it.
      await outbox.state({ breaks: true });
      const cpuBefore = outbox.cpuMs();
      await outbox.ping();
      return outbox.cpuMs() - cpuBefore - emptyMs;
    });
    results.push({
      what: `CPU time until the first response, workerd's own start included: ${what}`,
      unit: 'ms',
      sealpost: median(starts.flat()),
    });
    results.push({
      what: `CPU time for a new Wasm instance after a CPU kill: ${what}`,
      unit: 'ms',
      sealpost: median(recoveries.flat()),
    });
  }
  return results;
}

/** Creates a starter project with extra copies of its `receipt` template, and returns its folder. */
function createProject(home: string, copies: number): string {
  const folder = mkdtempSync(join(home, 'project-'));
  cpSync(join(root, 'npm', 'starter'), folder, { recursive: true });
  for (let number = 0; number < copies; number += 1) {
    const copy = join(folder, 'templates', `receipt_${number}`);
    cpSync(join(folder, 'templates', 'receipt'), copy, { recursive: true });
    for (const name of readdirSync(copy).filter((file) => file.includes('.de.'))) {
      for (const language of LANGUAGES) cpSync(join(copy, name), join(copy, name.replace('.de.', `.${language}.`)));
    }
    // Each family needs its own id prefix of letters: rcaa, rcba, rcca and so on.
    const prefix = `rc${String.fromCharCode(97 + (number % 26), 97 + Math.floor(number / 26))}`;
    appendFileSync(
      join(folder, 'families.toml'),
      `\n[family.receipt_${number}]\nprefix = "${prefix}"\nkey = ["orderId"]\ntemplate = "receipt_${number}"\n`,
    );
  }
  return folder;
}

/** Returns the CPU time of a request that does no work. Fetching `warmUpUrl` first warms the runtime's HTTP client. */
async function emptyRequestMs(outbox: Outbox, warmUpUrl: string): Promise<number> {
  await outbox.state({ visit: warmUpUrl });
  const times = await inTurns(EMPTY_REQUESTS, [outbox], async () => {
    const cpuBefore = outbox.cpuMs();
    await outbox.state();
    return outbox.cpuMs() - cpuBefore;
  });
  return median(times.flat());
}
