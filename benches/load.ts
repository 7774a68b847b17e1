// The benchmarks with concurrent requests: their cost in sqld (Turso's open-source server), and the latency of a mail
// with a sign-in code during a flood of provider events.
import { setTimeout as sleep } from 'node:timers/promises';
import { say } from '../npm/lib/say.mjs';
import { isTransactionControl, playBack, prunedRows, statementsIn, sum } from './database.ts';
import type { Outbox } from './outbox.ts';
import type { Mail } from './provider.ts';
import { type RecordedRequest, startRecorder } from './recorder.ts';
import { NO_RATE_LIMITS, type Stack } from './stack.ts';
import { median, quantile, type Result, rounded } from './table.ts';

const CALLERS = 20;
/** The mails in each of the two rounds of `load`, and how often the second round's database requests are replayed. */
const ROUND_MAILS = 400;
const PLAYBACKS = 3;
/** The size of the mailing whose provider events arrive, and their rate. */
const MAILING_MAILS = 2_000;
const EVENTS_PER_SECOND = 200;
/** The time between two sign-in codes. It is deliberately out of step with the events. */
const CODE_INTERVAL_MS = 97;

type Call = (outbox: Outbox) => Promise<void>;

/** Runs the calls with `CALLERS` concurrent callers, spread over the outboxes, and waits until all are idle. */
async function runConcurrently(outboxes: Outbox[], calls: Call[]): Promise<void> {
  // The callers share one iterator, so each call runs once.
  const remainingCalls = calls.values();
  const callers = outboxes.flatMap((outbox) => Array.from({ length: CALLERS / outboxes.length }, () => outbox));
  await Promise.all(
    callers.map(async (outbox) => {
      for (const call of remainingCalls) await call(outbox);
    }),
  );
  // The first outbox consumes the shared queue, so wait for it last.
  for (const outbox of outboxes.toReversed()) await outbox.untilIdle();
}

const postCall =
  (mail: Mail): Call =>
  (outbox) =>
    outbox.post([mail]);

/**
 * Sends two rounds of mails through `isolates` Worker instances, and measures the second. Its mails are interleaved
 * with the provider events of the first, as on a busy day.
 */
export async function load(stack: Stack, isolates: number): Promise<Result[]> {
  const provider = await stack.provider();
  const { url: databaseUrl, requests } = await stack.track(startRecorder(await stack.sqld()));
  const firstOutbox = await stack.sealpost(provider, { databaseUrl, variables: NO_RATE_LIMITS });
  const outboxes = [firstOutbox];
  while (outboxes.length < isolates)
    outboxes.push(
      await stack.sealpost(provider, {
        databaseUrl,
        variables: { ...NO_RATE_LIMITS, QUEUE_URL: firstOutbox.queueUrl },
      }),
    );
  const firstRound = provider.mails(ROUND_MAILS, 'ordinary');
  await runConcurrently(outboxes, firstRound.map(postCall));
  const eventCallsFor = async (mails: Mail[]): Promise<Call[]> =>
    (await provider.events(mails, firstOutbox.webhook.secret)).map((event) => (outbox) => outbox.postEvent(event));
  const events = await eventCallsFor(firstRound);
  const mails = provider.mails(ROUND_MAILS, 'ordinary');
  // Each mail has two events (sent, delivered), so two events follow each new mail.
  const calls = mails.flatMap((mail, index) => [postCall(mail), ...events.slice(2 * index, 2 * index + 2)]);
  const setupRequests = requests.slice();
  const began = performance.now();
  if (stack.run.isProfiled) say((await firstOutbox.profile('load', () => runConcurrently(outboxes, calls))).join('\n'));
  else await runConcurrently(outboxes, calls);
  const measuredRequests = requests.slice(setupRequests.length);
  const wallMs = performance.now() - began;
  await runConcurrently(outboxes, await eventCallsFor(mails));
  // Both rounds are pruned, but only one is measured.
  const prunedRowsPerRound = (await prunedRows(firstOutbox, requests)) / 2;
  await stack.stop();

  // Replaying the requests with nothing else running gives the database's maximum throughput.
  const times: number[] = [];
  while (times.length < PLAYBACKS) {
    const sqldUrl = await stack.sqld();
    await playBack(sqldUrl, setupRequests);
    times.push(await playBack(sqldUrl, measuredRequests));
    await stack.stop();
  }
  if (isolates === 1) printStatements(stack, measuredRequests);
  const statements = statementsIn(measuredRequests).filter((statement) => !isTransactionControl(statement));
  const scenario = `${CALLERS} requests at once${isolates > 1 ? ` in ${isolates} isolates` : ''}`;
  const toResult = (what: string, sealpost: number, unit: Result['unit'] = ''): Result => ({
    what: `${scenario}: ${what}`,
    unit,
    sealpost,
  });
  return [
    toResult('maximum mails a second for one database', (ROUND_MAILS * 1_000) / median(times)),
    toResult('mails a second with everything on this machine', (ROUND_MAILS * 1_000) / wallMs),
    toResult('requests to the database for a mail', measuredRequests.length / ROUND_MAILS),
    toResult('statements for a mail', statements.length / ROUND_MAILS),
    toResult(
      'SQL for a mail',
      statements.reduce((bytes, { stmt }) => bytes + stmt.sql.length, 0) / 1_000 / ROUND_MAILS,
      'kB',
    ),
    toResult(
      'rows written for a mail, pruning included',
      (sum(statements, 'written') + prunedRowsPerRound) / ROUND_MAILS,
    ),
  ];
}

function printStatements({ run }: Stack, requests: RecordedRequest[]): void {
  say('\nFor one mail: runs, rows written, rows read, and the time that sqld reports (ms)');
  for (const [name, runs] of Map.groupBy(statementsIn(requests), ({ stmt }) => run.build.nameOf(stmt.sql))) {
    const figures = [runs.length, sum(runs, 'written'), sum(runs, 'read'), sum(runs, 'ms')];
    say(`${figures.map((figure) => (figure / ROUND_MAILS).toFixed(2).padStart(8)).join('')}  ${name}`);
  }
}

/** Times sign-in codes while events arrive at a fixed rate, since a provider does not wait for each response. */
export async function codeBesideEvents(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider();
  const outbox = await stack.sealpost(provider, { isObject: true, variables: NO_RATE_LIMITS });
  const mailing = provider.mails(MAILING_MAILS, 'ordinary');
  await outbox.post(provider.mails(1, 'sign_in'));
  await outbox.post(mailing);
  const events = await provider.events(mailing, outbox.webhook.secret);
  const callAfter = (ms: number, call: () => Promise<void>): Promise<void> => sleep(ms).then(call);
  const codes = provider.mails(Math.floor((events.length * 1_000) / EVENTS_PER_SECOND / CODE_INTERVAL_MS), 'sign_in');
  const began = Date.now();
  await Promise.all([
    ...codes.map((code, index) => callAfter(index * CODE_INTERVAL_MS, () => outbox.post([code]))),
    ...events.map((event, index) => callAfter((index * 1_000) / EVENTS_PER_SECOND, () => outbox.postEvent(event))),
  ]);
  await provider.untilAllAccepted();
  // A code's latency runs from its scheduled request until the provider accepted it.
  const times = (await provider.accepted(codes)).map(({ at }, index) => at - began - index * CODE_INTERVAL_MS);
  say(`${times.length} codes, median ${rounded(median(times))} ms`);
  return [
    {
      what: `A sign-in code beside ${EVENTS_PER_SECOND} events a second, 99th percentile`,
      unit: 'ms',
      // This is measured only on the Durable Object, so the column for Turso stays empty.
      sealpost: Number.NaN,
      object: quantile(times, 0.99),
    },
  ];
}
