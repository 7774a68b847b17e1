// What the outbox in D1 costs an app (d1-app.ts), beside no mail at all and beside `send`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../npm/lib/paths.mjs';
import { workerOptions } from '../tests/e2e/runtime.mjs';
import { intentOf } from './app.ts';
import type { Call, Report, Task, Way } from './d1-app.ts';
import { bundle, LATENCY_MS, type Outbox } from './outbox.ts';
import type { Provider } from './provider.ts';
import { PROVIDER_LIMIT, type Stack } from './stack.ts';
import { inTurns, median, type Result } from './table.ts';

const ORDERS = 15;
const RUSH_ORDERS = 200;
const RECOVERY_SWEEPS_MAX = 10;
const REFUSED_ROWS = 10_000;
const BACKLOG_MAILS = 5_000;
/** How many rows one batch stores when the table is filled. */
const BATCH_ROWS = 500;
/** The pause after an order, in which the rate limits recover. */
const PAUSE_MS = 300;

const WAYS: Record<Way, string> = { none: 'no mail', outbox: 'the outbox', send: '`send`' };

type Figure = [what: string, value: number, unit?: Result['unit']];
type Timed = Report & { providerMs: number };

export async function outboxInD1(stack: Stack): Promise<Result[]> {
  const onTurso = await measure(stack, false);
  const onObject = await measure(stack, true);
  return onTurso.map(([what, sealpost, unit = ''], row) => ({
    what: `D1: ${what}`,
    unit,
    sealpost,
    object: onObject[row]?.[1],
  }));
}

async function measure(stack: Stack, isObject: boolean): Promise<Figure[]> {
  const { compatibilityDate, d1Databases, serviceBindings } = workerOptions(join(root, 'tests/e2e/shop/wrangler.toml'));
  const script = readFileSync(
    await bundle(join(import.meta.dirname, 'd1-app.ts'), join(stack.run.home, 'd1-app.js')),
    'utf8',
  );
  const shop = {
    name: 'shop',
    modules: true,
    script,
    compatibilityDate,
    d1Databases,
    serviceBindings,
    bindings: { LATENCY_MS },
  };
  const provider = await stack.provider(PROVIDER_LIMIT);
  const sealpost = await stack.sealpost(provider, { app: { hasHandler: true }, isObject, others: [shop] });
  await ask(sealpost, { kind: 'migrate' });
  const figures = [
    ...(await orders(sealpost, provider, stack.repetitions(ORDERS))),
    ...(await rush(sealpost, provider, 'handOver')),
    ...(await rush(sealpost, provider, 'sweep()')),
    ...(await backlog(sealpost, provider)),
    ...(await idleSweeps(sealpost, provider)),
  ];
  await stack.stop();
  return figures;
}

async function orders(sealpost: Outbox, provider: Provider, rounds: number): Promise<Figure[]> {
  const place = async (way: Way): Promise<Timed> => {
    const mails = provider.mails(way === 'none' ? 0 : 1, 'ordinary');
    const report = await ask(sealpost, { kind: 'order', way, mail: mails.map(intentOf)[0] });
    const providerMs = (await provider.lastAcceptedAt(mails)) - report.committedAt;
    await sealpost.untilIdle();
    await sleep(PAUSE_MS);
    return { ...report, providerMs };
  };
  const ways = Object.keys(WAYS) as Way[];
  // These rounds warm both Workers up.
  await inTurns(2, ways, place);
  const reports = await inTurns(rounds, ways, place);
  const all = (way: Way): Timed[] => reports[ways.indexOf(way)] ?? [];
  const of = (way: Way, name: Exclude<keyof Timed, 'trips' | 'error'>): number =>
    median(all(way).map((report) => report[name]));
  const queries = all('outbox').map(({ trips, responseTrips }) => trips.indexOf('sealpost') - responseTrips);
  return [
    ...ways.map((way): Figure => [`round trips before the response, with ${WAYS[way]}`, of(way, 'responseTrips')]),
    ...ways.map((way): Figure => [`time before the response, with ${WAYS[way]}`, of(way, 'responseMs'), 'ms']),
    ['from commit to provider, with the outbox', of('outbox', 'providerMs'), 'ms'],
    ['from commit to provider, with `send`', of('send', 'providerMs'), 'ms'],
    ['most queries between commit and hand-over', Math.max(...queries)],
    ['queries after the commit', median(all('outbox').map((report) => queriesOf(report) - report.responseTrips))],
    ['rows read for a mail', of('outbox', 'rowsRead') - of('none', 'rowsRead')],
    ['rows written for a mail', of('outbox', 'rowsWritten') - of('none', 'rowsWritten')],
  ];
}

/** No row is claimed, so requests that overlap may post the same one. */
async function rush(sealpost: Outbox, provider: Provider, call: Call): Promise<Figure[]> {
  const mails = provider.mails(RUSH_ORDERS, 'ordinary').map(intentOf);
  const reports = await Promise.all(
    mails.map((mail) => attempt(sealpost, { kind: 'order', way: 'outbox', mail, call })),
  );
  const left = RUSH_ORDERS - sum(reports, ({ handedOver }) => handedOver);
  // On a slow machine, Sealpost is still busy with requests that have timed out, so the next sweeps may time out too.
  let waiting = left;
  for (let sweeps = 0; waiting > 0; sweeps += 1) {
    if (sweeps === RECOVERY_SWEEPS_MAX) throw new Error(`${waiting} rows of the rush are still in the table`);
    waiting -= (await attempt(sealpost, { kind: 'sweep' })).handedOver;
  }
  await sealpost.untilIdle();
  await provider.untilAllAccepted();
  const what = `${RUSH_ORDERS} orders at once with \`${call}\``;
  return [
    [`${what}, posts per row`, sum(reports, ({ rowsPosted }) => rowsPosted) / RUSH_ORDERS],
    [`${what}, rows read per order`, sum(reports, ({ rowsRead }) => rowsRead) / RUSH_ORDERS],
    [`${what}, round trips to D1 per order`, sum(reports, queriesOf) / RUSH_ORDERS],
    [`${what}, sweeps that met an error`, reports.filter(({ error }) => error).length],
    [`${what}, rows left for the scheduled sweep`, left],
  ];
}

/** The queue is held, because sending would compete for the same thread. */
async function backlog(sealpost: Outbox, provider: Provider): Promise<Figure[]> {
  await sealpost.queue.hold(true);
  await store(sealpost, provider.mails(BACKLOG_MAILS, 'ordinary').map(intentOf));
  const began = performance.now();
  const sweeps = await sweepUntil(sealpost, 'handedOver', BACKLOG_MAILS);
  const what = `a backlog of ${BACKLOG_MAILS}`;
  return [
    [`${what}, time to hand it over`, (performance.now() - began) / 1_000, 's'],
    [`${what}, sweeps`, sweeps.length],
    [`${what}, round trips to D1`, sum(sweeps, queriesOf)],
    [`${what}, rows read`, sum(sweeps, ({ rowsRead }) => rowsRead)],
  ];
}

async function idleSweeps(sealpost: Outbox, provider: Provider): Promise<Figure[]> {
  const idle = async (beside: string): Promise<Figure[]> => {
    const { rowsRead, trips } = await ask(sealpost, { kind: 'sweep' });
    return [
      [`an idle sweep ${beside}, rows read`, rowsRead],
      [`an idle sweep ${beside}, calls to Sealpost`, trips.filter((trip) => trip === 'sealpost').length],
    ];
  };
  const figures = await idle('of an empty table');
  const faults = { 'bad addresses': { to: 'nobody' }, 'more of an undeployed family': { family: 'undeployed' } };
  for (const [name, fault] of Object.entries(faults)) {
    await store(
      sealpost,
      provider.mails(REFUSED_ROWS, 'ordinary').map((mail) => ({ ...intentOf(mail), ...fault })),
    );
    await sweepUntil(sealpost, 'refused', REFUSED_ROWS);
    figures.push(...(await idle(`beside ${REFUSED_ROWS} ${name}`)));
  }
  return figures;
}

async function store(sealpost: Outbox, mails: object[]): Promise<void> {
  for (let start = 0; start < mails.length; start += BATCH_ROWS)
    await ask(sealpost, { kind: 'store', mails: mails.slice(start, start + BATCH_ROWS) });
}

/** Sweeps without a pause until this many rows have had the outcome. */
async function sweepUntil(sealpost: Outbox, outcome: 'handedOver' | 'refused', rows: number): Promise<Report[]> {
  const sweeps: Report[] = [];
  for (let left = rows; left > 0; ) {
    const report = await ask(sealpost, { kind: 'sweep' });
    if (report[outcome] === 0) throw new Error(`a sweep made no progress, with ${left} rows left`);
    left -= report[outcome];
    sweeps.push(report);
  }
  return sweeps;
}

function queriesOf({ trips }: Report): number {
  return trips.filter((trip) => trip === 'd1').length;
}

function sum(reports: Report[], count: (report: Report) => number): number {
  return reports.reduce((total, report) => total + count(report), 0);
}

async function ask(sealpost: Outbox, task: Task): Promise<Report> {
  const report = await attempt(sealpost, task);
  if (report.error) throw new Error(`the task "${task.kind}" failed: ${report.error}`);
  return report;
}

function attempt(sealpost: Outbox, task: Task): Promise<Report> {
  return sealpost.callOther('shop', task) as Promise<Report>;
}
