// What the bench measures of one outbox, or of several.
import { sayPart } from '../npm/lib/say.mjs';
import type { Mail, Outbox } from './outbox.ts';
import type { Provider } from './provider.ts';

/** Mails that have their batch for themselves: so many, and the time from one to the next (ms). */
const LONE_MAILS = 15;
const LONE_INTERVAL_MS = 1_500;
/** How often the schedule fires (ms). */
const TICK_MS = 60_000;
/** Mails of one request where many are sent at once. */
const REQUEST_MAILS = 100;
/** How often each of the loads that are compared runs. */
const LOAD_ROUNDS = 5;
/** How often the outboxes work side by side for their CPU time. */
const CPU_ROUNDS = 8;

/**
 * How long each takes to answer so many requests with so many mails (ms), shortest first. They take turns: a slow moment of the
 * machine hits all.
 */
export async function answerTimes(outboxes: Outbox[], provider: Provider, requests: number, mailsEach: number): Promise<number[][]> {
  const times: number[][] = outboxes.map(() => []);
  for (let round = 0; round < requests; round += 1) {
    for (const [place, outbox] of outboxes.entries()) {
      const mails = provider.mails(mailsEach);
      const began = performance.now();
      await outbox.post(mails);
      times[place]?.push(performance.now() - began);
    }
  }
  return times.map(sorted);
}

/** How long a mail on its own takes from its 202 until the provider has accepted it (ms), shortest first. */
export async function acceptanceTimes(outboxes: Outbox[], provider: Provider): Promise<number[][]> {
  const sent = outboxes.map(() => provider.mails(LONE_MAILS));
  const answered: number[][] = outboxes.map(() => []);
  const posted: Promise<void>[] = [];
  for (let round = 0; round < LONE_MAILS; round += 1) {
    for (const [place, outbox] of outboxes.entries()) {
      const mail = sent[place]?.slice(round, round + 1) ?? [];
      posted.push(outbox.post(mail).then(() => void answered[place]?.splice(round, 1, Date.now())));
      answered[place]?.push(0);
    }
    await new Promise((resolve) => setTimeout(resolve, LONE_INTERVAL_MS));
  }
  await Promise.all(posted);
  await provider.untilAll();
  const times = sent.map(async (mails, place) => (await provider.acceptedAt(mails)).map((at, mail) => at - (answered[place]?.[mail] ?? 0)));
  return (await Promise.all(times)).map(sorted);
}

interface Load {
  perSecond: number;
  /** The same of each tenth of the mails. */
  tenths: number[];
  /** Requests to the database for each mail, from its request to its end. */
  roundTrips: number;
}

/** Asks for the mails before the queue delivers any, so that its batches are full. */
async function postAll(outbox: Outbox, mails: Mail[]): Promise<void> {
  await outbox.queue.hold(true);
  for (let at = 0; at < mails.length; at += REQUEST_MAILS) await outbox.post(mails.slice(at, at + REQUEST_MAILS));
  await outbox.queue.hold(false);
}

/** Many mails at once: how fast they leave, and what each costs. */
export async function load(outbox: Outbox, provider: Provider, count: number, family?: string): Promise<Load> {
  await outbox.database.resetCounters();
  const mails = provider.mails(count, family);
  await postAll(outbox, mails);
  // The relay admits the mails of such families, and goes on with it until its next run.
  const ticks = family === undefined ? [] : [outbox.tick()];
  const ticker = setInterval(() => ticks.push(outbox.tick()), TICK_MS);
  await provider.untilAll();
  clearInterval(ticker);
  const { requests } = await outbox.database.counters();
  await Promise.all(ticks);
  const times = sorted(await provider.acceptedAt(mails));
  const pace = (from: number, to: number): number => ((to - from) * count * 1_000) / (quantile(times, to) - quantile(times, from));
  return {
    perSecond: pace(0, 1),
    tenths: Array.from({ length: 10 }, (_, tenth) => pace(tenth / 10, (tenth + 1) / 10)),
    roundTrips: requests / count,
  };
}

/** The median figures of each load. They take turns, so neither a slow moment of the machine nor a cold runtime decides. */
export async function medianLoads(loads: (() => Promise<Load>)[]): Promise<Omit<Load, 'tenths'>[]> {
  const results: Load[][] = loads.map(() => []);
  for (let round = 1; round <= LOAD_ROUNDS; round += 1) {
    sayPart('bench', `many mails at once, round ${round} of ${LOAD_ROUNDS}`);
    for (const [place, run] of loads.entries()) results[place]?.push(await run());
  }
  return results.map((rounds) => {
    const median = (figure: Exclude<keyof Load, 'tenths'>): number => quantile(sorted(rounds.map((round) => round[figure])), 0.5);
    return { perSecond: median('perSecond'), roundTrips: median('roundTrips') };
  });
}

/**
 * CPU time of each Worker's runtime for a mail (ms); NaN except on Linux. `counts` has each outbox's mails for a round.
 * They work at the same time, because the speed of a shared machine changes from one turn to the next.
 */
export async function cpuTimes(outboxes: Outbox[], provider: Provider, counts: number[]): Promise<number[]> {
  const runs = outboxes.map((outbox, place) => ({ outbox, count: counts[place] ?? 0, before: outbox.cpuMs() }));
  for (let round = 1; round <= CPU_ROUNDS; round += 1) {
    sayPart('bench', `CPU time side by side, round ${round} of ${CPU_ROUNDS}`);
    await Promise.all(runs.map(({ outbox, count }) => postAll(outbox, provider.mails(count))));
    await provider.untilAll();
  }
  return runs.map(({ outbox, count, before }) => (outbox.cpuMs() - before) / (count * CPU_ROUNDS));
}

/** CPU time of the Worker's own code (ms): for a request with so many mails, their delivery, and a tick with nothing to do. */
export async function invocationCpu(outbox: Outbox, provider: Provider, mails: number, rounds: number): Promise<Record<'request' | 'delivery' | 'tick', number>> {
  const repeated = (invoke: () => Promise<void>): Promise<number> =>
    outbox.ownCpuMs(async () => {
      for (let round = 0; round < rounds; round += 1) await invoke();
    });
  await outbox.queue.hold(true);
  const requests = await repeated(() => outbox.post(provider.mails(mails)));
  const before = outbox.queue.batches;
  const deliveries = await outbox.ownCpuMs(async () => {
    await outbox.queue.hold(false);
    await provider.untilAll();
  });
  const ticks = await repeated(() => outbox.tick());
  return { request: requests / rounds, delivery: deliveries / (outbox.queue.batches - before), tick: ticks / rounds };
}

/** The value below which this part of a sorted list lies. */
export function quantile(sortedList: number[], part: number): number {
  return sortedList[Math.min(sortedList.length - 1, Math.floor(part * sortedList.length))] ?? Number.NaN;
}

function sorted(list: number[]): number[] {
  return list.toSorted((a, b) => a - b);
}
