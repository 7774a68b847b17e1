// Simulates an app that is stuck in a loop, and sends 1,000 sign-in codes to one address. Measures how many of them
// `max_per_recipient` lets through, how many alarms are raised, and how long other people's codes take meanwhile.
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { bodyOf, serve } from '../npm/local/serve.ts';
import { type Mail, until } from './provider.ts';
import { PROVIDER_LIMIT, type Stack } from './stack.ts';
import { median, type Result } from './table.ts';
import { warmUp } from './waits.ts';

/** The codes of the loop, and how many of its requests are open at a time. */
const CODES = 1_000;
const REQUESTS_AT_ONCE = 4;
const VICTIM = 'victim@shop.example';
/** The time between two codes for other people, and between two cron runs, each of which could post an alarm. */
const OTHERS_INTERVAL_MS = 500;
const TICK_INTERVAL_MS = 5_000;

export async function loop(stack: Stack): Promise<Result[]> {
  const project = mkdtempSync(join(stack.run.home, 'loop-'));
  const families = readFileSync(join(import.meta.dirname, 'families.toml'), 'utf8');
  writeFileSync(
    join(project, 'families.toml'),
    families.replace('[family.sign_in]\n', '$&max_per_recipient = "10/hour"\n'),
  );
  const main = stack.run.build.forProject(project);
  const turso = await flood(stack, { main, isObject: false });
  const object = await flood(stack, { main, isObject: true });
  const figures = (name: keyof typeof turso) => ({ sealpost: turso[name], object: object[name] });
  return [
    { what: 'A loop of 1,000 codes to one address: mails that go out', unit: '', ...figures('mails') },
    { what: 'Alarms that the loop raises', unit: '', ...figures('alarms') },
    { what: "Another person's code beside the loop, median", unit: 'ms', ...figures('medianMs') },
    { what: "Another person's code beside the loop, slowest", unit: 'ms', ...figures('slowestMs') },
  ];
}

/** Runs the looping app against the Worker whose entry module is `main`, on the Durable Object or on Turso. */
async function flood(stack: Stack, { main, isObject }: { main: string; isObject: boolean }) {
  let alarms = 0;
  const startingServer = serve('127.0.0.1:0', async (request, response) => {
    const posted = JSON.parse((await bodyOf(request)).toString());
    alarms += posted.alarms.length;
    response.end();
  });
  const alarmReceiver = await stack.track(startingServer.then(({ url, close }) => ({ url, stop: close })));
  const provider = await stack.provider(PROVIDER_LIMIT);
  const outbox = await stack.sealpost(provider, { main, isObject, variables: { ALARM_URL: alarmReceiver.url } });
  await warmUp(provider, [outbox]);
  outbox.schedule(TICK_INTERVAL_MS);
  const codes = provider.mails(CODES, 'sign_in').map((mail) => ({ ...mail, to: VICTIM }));
  const requests = Array.from({ length: REQUESTS_AT_ONCE }, async () => {
    while (codes.length > 0) await outbox.post(codes.splice(0, 1));
  });
  // While the loop runs, send codes to other people, and record when each was requested.
  const otherCodes: Mail[] = [];
  const requestedAt: number[] = [];
  while (codes.length > 0) {
    await sleep(OTHERS_INTERVAL_MS);
    otherCodes.push(...provider.mails(1, 'sign_in'));
    requestedAt.push(Date.now());
    requests.push(outbox.post(otherCodes.slice(-1)));
  }
  await Promise.all(requests);
  // `relay_at` is when the cron job would next queue a mail. It is NULL once the mail is finished.
  await until(
    'no mail waits',
    async () => (await outbox.sql('SELECT 1 FROM outbox WHERE relay_at IS NOT NULL LIMIT 1')).length === 0,
  );
  await outbox.tick();
  await outbox.untilFinished();
  const times = (await provider.accepted(otherCodes)).map(({ at }, index) => at - (requestedAt[index] ?? 0));
  const accepted = (await provider.control.accepted()) as { to: string[] }[];
  const mails = accepted.filter(({ to }) => to.includes(VICTIM)).length;
  await stack.stop();
  return { mails, alarms, medianMs: median(times), slowestMs: Math.max(...times) };
}
