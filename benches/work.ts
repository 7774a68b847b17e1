// What the Worker gets done, and the CPU time and memory that it takes for it.
import { say, sayPart } from '../npm/lib/say.mjs';
import type { Outbox } from './outbox.ts';
import { type Stack, UNPACED } from './stack.ts';
import { inTurns, type Line, median, quantile, rounded } from './table.ts';

/** Rounds of so many mails, which fill whole batches. One more comes first and does not count. */
const SENDING_ROUNDS = 5;
const SENDING_MAILS = 1_000;
/** As many of the largest mails as a request may bring. What a claim leaves of them, the relay brings back. */
const LARGEST = { mails: 16, textBytes: 250_000, tickMs: 5_000 };
const CAMPAIGN_MAILS = 100_000;

/** The mails are recorded before the queue delivers any, so that its batches are full. CPU time counts both parts. */
export async function sending(stack: Stack): Promise<Line[]> {
  const provider = await stack.provider(0);
  const outboxes = [await stack.peer(provider), ...(await stack.both(provider, { variables: UNPACED }))];
  const [, turso] = outboxes as [Outbox, Outbox];
  const round = async (outbox: Outbox): Promise<{ perSecond: number; cpuMs: number }> => {
    const [mails, cpuBefore] = [provider.mails(SENDING_MAILS, 'single'), outbox.cpuMs()];
    await outbox.queue.hold(true);
    await outbox.post(mails);
    await outbox.untilFinished();
    const began = Date.now();
    await outbox.queue.hold(false);
    const perSecond = (SENDING_MAILS * 1_000) / ((await provider.lastAt(mails)) - began);
    await outbox.untilIdle();
    return { perSecond, cpuMs: (outbox.cpuMs() - cpuBefore) / SENDING_MAILS };
  };
  await inTurns(1, outboxes, round);
  if (stack.run.isProfiled) say((await turso.profile('sending', () => round(turso))).join('\n'));
  const rounds = await inTurns(SENDING_ROUNDS, outboxes, round);
  const medians = (figure: 'perSecond' | 'cpuMs') => {
    const [peer, sealpost = Number.NaN, object] = rounds.map((each) => median(each.map((figures) => figures[figure])));
    return { sealpost, object, peer };
  };
  return [
    { what: 'Mails a second, one call each, no pace', unit: '', isRate: true, ...medians('perSecond') },
    { what: 'CPU time for a mail', unit: 'ms', ...medians('cpuMs') },
  ];
}

export async function memory(stack: Stack): Promise<Line[]> {
  const provider = await stack.provider(0);
  const lines: Line[] = [];
  // Enough requests that each consumer has more than a claim takes.
  for (const { what, consumers, before, meanwhile } of [
    { what: 'one batch', consumers: 1, before: 4, meanwhile: 0 },
    { what: 'two batches and a request at once', consumers: 2, before: 8, meanwhile: 2 },
  ]) {
    const outbox = await stack.sealpost(provider, {
      variables: UNPACED,
      consumer: { max_concurrency: consumers },
      isInspected: true,
    });
    const post = (requests: number) =>
      inTurns(requests, [outbox], () => outbox.post(provider.mails(LARGEST.mails, 'single', LARGEST.textBytes)));
    outbox.schedule(LARGEST.tickMs);
    await outbox.queue.hold(true);
    const heapBytes = await outbox.heapBytesMax(async () => {
      await post(before);
      await outbox.queue.hold(false);
      await post(meanwhile);
      await provider.untilAll();
    });
    const { memoryBytes } = await outbox.state();
    sayPart(
      '',
      `${what}: ${rounded(memoryBytes / 1e6)} MB in Wasm, up to ${rounded(heapBytes / 1e6)} MB in JavaScript`,
    );
    lines.push({
      what: `Memory for the largest mails: ${what}`,
      unit: 'MB',
      sealpost: (memoryBytes + heapBytes) / 1e6,
    });
  }
  return lines;
}

/** A campaign that has to drain: its last mails must leave as fast as its first. */
export async function growth(stack: Stack): Promise<Line[]> {
  const provider = await stack.provider(0);
  const outbox = await stack.sealpost(provider, { variables: UNPACED });
  const mails = provider.mails(CAMPAIGN_MAILS, 'campaign');
  await outbox.post(mails);
  outbox.schedule();
  // The relay admits the mails of such a family, and goes on with it until its next run.
  await Promise.all([outbox.tick(), provider.untilAll()]);
  const times = (await provider.accepted(mails)).map(({ at }) => at);
  const line = (part: string, from: number, to: number): Line => ({
    what: `Mails a second in a campaign of ${rounded(CAMPAIGN_MAILS)}: ${part}`,
    unit: '',
    sealpost: ((to - from) * CAMPAIGN_MAILS * 1_000) / (quantile(times, to) - quantile(times, from)),
  });
  const start = 1 / CAMPAIGN_MAILS;
  return [line('all', start, 1), line('the first tenth', start, 0.1), line('the last tenth', 0.9, 1)];
}
