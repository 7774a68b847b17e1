// `npm run bench`: how fast Sealpost is, beside what people write instead, on this machine in one run.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Failure, main, say, sayPart } from '../npm/lib/say.mjs';
import { acceptanceTimes, answerTimes, cpuTimes, invocationCpu, load, medianLoads, quantile } from './measures.ts';
import { Outbox, type Options } from './outbox.ts';
import { Provider } from './provider.ts';

/** What a request to the database and one to the provider take before they are worked on (ms). */
const LATENCY_MS = 20;
/** The `max_batch_size` for Cloudflare's free plan (docs/deployment.md). */
const FREE_PLAN_BATCH = 10;
/** Mails that wait at once. */
const BACKLOG = 100_000;
/** Requests a second that Resend allows. */
const PROVIDER_LIMIT = 10;

const PEER = join(import.meta.dirname, 'peer');
/** Without a pace, and with the requests that a paid plan allows. */
const UNPACED = { PACE_PER_SECOND: '0', PACE_PER_DOMAIN_PER_MINUTE: '0', SUBREQUEST_BUDGET: '1000' };

type Kind = Pick<Options, 'name' | 'peer' | 'variables' | 'consumer'>;

/** `mails` are sent in a round that measures speed, `cpuMails` in one that measures CPU time. Both fill whole batches. */
const COMPARED: (Kind & { mails: number; cpuMails: number })[] = [
  { name: 'one by one', peer: PEER, variables: { BATCH: 'off' }, mails: 200, cpuMails: 100 },
  { name: 'with batch', peer: PEER, variables: { BATCH: 'on' }, mails: 200, cpuMails: 100 },
  { name: 'Sealpost', variables: UNPACED, mails: 2_000, cpuMails: 2_500 },
];

/** Runs something with a provider and these outboxes, each warmed up by a few mails. */
async function stack<T>(ratePerSecond: number, kinds: Kind[], run: (provider: Provider, outboxes: Outbox[]) => Promise<T>): Promise<T> {
  const home = mkdtempSync(join(tmpdir(), 'sealpost-bench-'));
  const provider = await Provider.start(home, ratePerSecond, LATENCY_MS);
  const outboxes: Outbox[] = [];
  try {
    for (const [place, kind] of kinds.entries()) {
      const folder = join(home, String(place));
      mkdirSync(folder);
      const outbox = await Outbox.start({ ...kind, home: folder, providerUrl: provider.url });
      outboxes.push(outbox);
      await outbox.database.latency(LATENCY_MS);
      for (let mail = 0; mail < 5; mail += 1) await outbox.post(provider.mails(1));
    }
    await provider.untilAll();
    return await run(provider, outboxes);
  } finally {
    for (const outbox of outboxes) await outbox.stop();
    await provider.stop();
    rmSync(home, { recursive: true, force: true });
  }
}

/** A line of the table: a figure of each outbox, and how many times as good the last one is as the others. */
function line(what: string, figures: number[], digits: number, more: 'is better' | 'is worse'): void {
  const own = figures.at(-1) ?? Number.NaN;
  const ratios = figures.slice(0, -1).map((figure) => (more === 'is better' ? own / figure : figure / own));
  const cells = [...figures.map((figure) => figure.toFixed(digits)), ...ratios.map((ratio) => `${ratio.toFixed(ratio < 10 ? 2 : 0)} ×`)];
  say(`${what.padEnd(46)}${cells.map((cell) => cell.padStart(12)).join('')}`);
}

function heading(outboxes: Outbox[]): void {
  say(`\n${''.padEnd(46)}${[...outboxes.map(({ name }) => name), 'Sealpost is'].map((cell) => cell.padStart(12)).join('')}`);
}

/** Nothing is sent meanwhile: on one machine, the consumers of one outbox would delay the answers of another. */
async function answers(provider: Provider, outboxes: Outbox[]): Promise<void> {
  sayPart('bench', 'answers to requests (about 2 min)');
  for (const outbox of outboxes) await outbox.queue.hold(true);
  const many = await answerTimes(outboxes, provider, 15, 20);
  const one = await answerTimes(outboxes, provider, 1_000, 1);
  heading(outboxes);
  line('202 for one mail, median (ms)', one.map((times) => quantile(times, 0.5)), 1, 'is worse');
  line('202 for one mail, 99th percentile (ms)', one.map((times) => quantile(times, 0.99)), 1, 'is worse');
  line('202 for 20 mails, median (ms)', many.map((times) => quantile(times, 0.5)), 1, 'is worse');
}

async function sending(provider: Provider, outboxes: Outbox[]): Promise<void> {
  sayPart('bench', 'mails on their own');
  const accepted = await acceptanceTimes(outboxes, provider);
  const loads = await medianLoads([
    ...outboxes.map((outbox, place) => () => load(outbox, provider, COMPARED[place]?.mails ?? 0)),
    ...outboxes.slice(-1).map((sealpost) => () => load(sealpost, provider, 10_000, 'campaign')),
  ]);
  const lists = loads.splice(-1);
  const cpuMs = await cpuTimes(outboxes, provider, COMPARED.map(({ cpuMails }) => cpuMails));

  heading(outboxes);
  line('from 202 to acceptance, median (ms)', accepted.map((times) => quantile(times, 0.5)), 0, 'is worse');
  line('mails a second', loads.map(({ perSecond }) => perSecond), 1, 'is better');
  line('mails a second, family with batch = true', [...loads.slice(0, -1), ...lists].map(({ perSecond }) => perSecond), 1, 'is better');
  line('requests to the database for a mail', loads.map(({ roundTrips }) => roundTrips), 3, 'is worse');
  line('CPU time of the Worker for a mail (ms)', cpuMs, 2, 'is worse');
}

async function atTheLimit(provider: Provider, [outbox]: Outbox[]): Promise<void> {
  if (!outbox) return;
  sayPart('bench', `a provider that takes ${PROVIDER_LIMIT} requests a second`);
  const single = await load(outbox, provider, 200);
  const lists = await load(outbox, provider, 20_000, 'campaign');
  say(`\nAt ${PROVIDER_LIMIT} requests a second: ${single.perSecond.toFixed(1)} mails a second; with batch = true ${lists.perSecond.toFixed(0)}`);
}

/** CPU time of each kind of invocation, with the settings for the free plan. */
async function cpu(provider: Provider, [outbox]: Outbox[]): Promise<void> {
  if (!outbox) return;
  sayPart('bench', 'CPU time on the free plan');
  const { request, delivery, tick } = await invocationCpu(outbox, provider, FREE_PLAN_BATCH, 100);
  say(`\nCPU time (ms): ${request.toFixed(1)} for a request with ${FREE_PLAN_BATCH} mails, ${delivery.toFixed(1)} for their delivery, ${tick.toFixed(1)} for an idle tick`);
}

async function memory(provider: Provider, outboxes: Outbox[]): Promise<void> {
  sayPart('bench', 'the largest mails');
  const megabytes = (bytes: number): string => `${(bytes / 1_000_000).toFixed(0)} MB`;
  for (const outbox of outboxes) {
    const isAlone = outbox.name === ALONE.name;
    await outbox.queue.hold(true);
    const ticker = setInterval(() => void outbox.tick(), 5_000);
    const heap = await outbox.heapBytesMax(async () => {
      // As much as a request may bring, until each consumer has more than a claim takes.
      for (let request = 0; request < (isAlone ? 4 : 10); request += 1) {
        // Of ten requests, the last two come while the consumers work.
        if (request === 8) await outbox.queue.hold(false);
        await outbox.post(provider.mails(16, 'notice', 250_000));
      }
      await outbox.queue.hold(false);
      await provider.untilAll();
    });
    clearInterval(ticker);
    const what = isAlone ? 'One batch at a time' : 'Two batches and a request at once';
    say(`${what}: ${megabytes(await outbox.memoryBytes())} in Wasm, up to ${megabytes(heap)} in JavaScript`);
  }
}

/** A backlog that has to drain: its last mails must leave as fast as its first. */
async function backlog(provider: Provider, [outbox]: Outbox[]): Promise<void> {
  if (!outbox) return;
  sayPart('bench', `a backlog of ${BACKLOG} mails`);
  const { perSecond, tenths } = await load(outbox, provider, BACKLOG, 'campaign');
  say(`\n${BACKLOG} mails with batch = true: ${perSecond.toFixed(0)} a second; the first tenth ${tenths[0]?.toFixed(0)}, the last ${tenths.at(-1)?.toFixed(0)}`);
}

const SEALPOST: Kind = { name: 'Sealpost', variables: UNPACED };
/** A consumer takes about a fifth of a second for a list: two can't fill ten calls a second. */
const PACED: Kind = { ...SEALPOST, variables: { ...UNPACED, PACE_PER_SECOND: String(PROVIDER_LIMIT) }, consumer: { max_concurrency: 4 } };
const ALONE: Kind = { ...SEALPOST, name: 'alone', consumer: { max_concurrency: 1 } };
const FREE_PLAN: Kind = { ...SEALPOST, variables: { ...UNPACED, SUBREQUEST_BUDGET: '50' }, consumer: { max_batch_size: FREE_PLAN_BATCH } };

/** The parts by the names that the command takes. Without a name, all run but the last. */
const PARTS: Record<string, () => Promise<void>> = {
  answers: () => stack(0, COMPARED, answers),
  sending: () => stack(0, COMPARED, sending),
  pace: () => stack(PROVIDER_LIMIT, [PACED], atTheLimit),
  cpu: () => stack(0, [FREE_PLAN], cpu),
  memory: () => stack(0, [ALONE, SEALPOST], memory),
  growth: () => stack(0, [SEALPOST], backlog),
};

await main(async () => {
  const [known, asked] = [Object.keys(PARTS), process.argv.slice(2)];
  if (asked.some((name) => !known.includes(name))) throw new Failure(`The bench has these parts: ${known.join(', ')}.`);
  for (const name of asked.length > 0 ? asked : known.slice(0, -1)) await PARTS[name]?.();
});
