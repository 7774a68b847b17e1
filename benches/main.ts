// `npm run bench` runs the selected benchmarks ("measures") on this machine, and prints a table. It compares Sealpost
// with a minimal outbox (peer/) and with calling the provider directly, and with `--beside` also with another build.
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../npm/lib/paths.mjs';
import { main, minutes, say, sayPart } from '../npm/lib/say.mjs';
import { Unavailable } from '../tests/clients/sqld-server.mjs';
import { loadBuild } from './build.ts';
import { outboxInD1 } from './d1.ts';
import { databaseThroughput, rowsPerMail } from './database.ts';
import { smallAppsDay } from './day.ts';
import { freePlanCpu, invocationCpu, startUpCpu } from './invocations.ts';
import { lateness } from './late.ts';
import { codeBesideEvents, load } from './load.ts';
import { loop } from './loop.ts';
import { ABOUT_SECONDS, type MeasureName, readOptions } from './options.ts';
import { search } from './search.ts';
import { size } from './size.ts';
import { smtp } from './smtp.ts';
import { spreadLoad } from './spread.ts';
import { type Run, Stack } from './stack.ts';
import { type Result, table, tableRow } from './table.ts';
import { backlog, burst, codeBesideWork, crashRecovery, loneMail, responseTimes } from './waits.ts';
import { growth, memory, throughput } from './work.ts';

/** Each benchmark by its name in `--only`. It starts its servers through `stack`, and returns rows for the table. */
const BENCHMARKS: Record<MeasureName, (stack: Stack) => Promise<Result[]>> = {
  lone: loneMail,
  d1: outboxInD1,
  late: lateness,
  first: invocationCpu,
  'first-free': freePlanCpu,
  day: smallAppsDay,
  rows: rowsPerMail,
  beside: codeBesideWork,
  backlog: (stack) => backlog(stack, 'single', 'with a call each'),
  'backlog-shared': (stack) => backlog(stack, 'ordinary', 'that share calls'),
  burst,
  loop,
  death: crashRecovery,
  answers: responseTimes,
  sending: throughput,
  smtp,
  start: startUpCpu,
  database: databaseThroughput,
  load,
  'load-spread': spreadLoad,
  events: codeBesideEvents,
  size,
  memory,
  search,
  growth,
};

async function runBenchmark(name: MeasureName, run: Run): Promise<Result[]> {
  const stack = new Stack(run);
  try {
    return await BENCHMARKS[name](stack);
  } catch (error) {
    if (!(error instanceof Unavailable)) throw error;
    sayPart('', `left out, since it needs a real sqld: ${error.message}`);
    return [];
  } finally {
    await stack.stop();
  }
}

await main(async () => {
  const { measures, checkout = root, other, variables, isProfiled, isQuick } = readOptions();
  const home = mkdtempSync(join(tmpdir(), 'sealpost-bench-'));
  const began = performance.now();
  process.once('exit', () => rmSync(home, { recursive: true, force: true }));
  const run = { home, build: await loadBuild(checkout, home, isProfiled), variables, isProfiled, isQuick };
  const otherRun = other && { ...run, build: await loadBuild(other, mkdtempSync(join(home, 'other-')), isProfiled) };
  const results: Result[] = [];
  for (const [index, name] of measures.entries()) {
    sayPart('bench', `${name}: ${index + 1} of ${measures.length}, about ${ABOUT_SECONDS[name]} s`);
    const buildResults = await runBenchmark(name, run);
    const otherResults = otherRun ? await runBenchmark(name, otherRun) : [];
    // Put each row of the other build directly below the same row of this build.
    const measured = buildResults.flatMap((result) => [
      result,
      ...otherResults
        .filter(({ what }) => what === result.what)
        .map((otherResult) => ({ ...otherResult, what: 'The other build' })),
    ]);
    if (measures.length > 1) for (const result of measured) sayPart('', tableRow(result));
    results.push(...measured);
  }
  const machine = `${availableParallelism()} cores of ${cpus()[0]?.model.trim()}`;
  say(`\n${machine}, ${minutes(performance.now() - began)}\n\n${table(results)}`);
});
