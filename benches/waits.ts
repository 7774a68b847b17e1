// What people and apps wait for. Sealpost has a new project's settings here, and the provider Resend's limit.
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { sayPart } from '../npm/lib/say.mjs';
import { type Outbox, REQUEST_MAILS, TICK_MS } from './outbox.ts';
import { type Family, type Mail, type Provider, until } from './provider.ts';
import { PROVIDER_LIMIT, type Stack } from './stack.ts';
import { inTurns, type Line, median, quantile, rounded } from './table.ts';

/** Codes that are sent alone, and the rest after each, in which the pace and the provider's limit recover (ms). */
const LONE_CODES = 15;
const REST_MS = 150;
/** Mails that wait, codes that are sent past them, the time between two codes, which is out of step with the pace, and the wait for the last (ms). */
const BACKLOG_MAILS = 10_000;
const BACKLOG_CODES = 100;
const CODE_INTERVAL_MS = 290;
const LAST_CODE_MS = 3_000;
const FILE_BYTES = 20 * 2 ** 20;
const BURST_MAILS = 300;
/** Mails of the consumer that is killed; the steps in which the clock then moves on, and when the bench gives up (ms). */
const ORPHANED_MAILS = 20;
const SKIP_MS = 1_000;
const ORPHANED_MS_MAX = 20 * 60_000;
/** Requests with one mail, and with so many. */
const SMALL_REQUESTS = 300;
const LARGE_REQUESTS = 100;
const LARGE_REQUEST_MAILS = 20;

/** Sends a few mails, so that no figure has the isolate's start in it. */
export async function warmUp(provider: Provider, outboxes: Outbox[]): Promise<void> {
  for (const outbox of outboxes) {
    for (const family of ['sign_in', 'ordinary', 'ordinary'] as const) await outbox.post(provider.mails(1, family));
    await outbox.untilIdle();
  }
  await provider.untilAll();
  await sleep(REST_MS);
}

export async function code(stack: Stack): Promise<Line[]> {
  const provider = await stack.provider(PROVIDER_LIMIT);
  const outboxes = [await stack.peer(provider), ...(await stack.both(provider))];
  await warmUp(provider, outboxes);
  const times = await inTurns(LONE_CODES, [provider, ...outboxes], (way) => codeMs(provider, way));
  const [direct, peer, sealpost = Number.NaN, object] = times.map(median);
  return [
    { what: 'A sign-in code, from the request to the provider, median', unit: 'ms', sealpost, object, peer, direct },
  ];
}

async function codeMs(provider: Provider, way: Provider | Outbox): Promise<number> {
  await sleep(REST_MS);
  const [mails, began] = [provider.mails(1, 'sign_in'), Date.now()];
  await way.post(mails);
  return (await provider.lastAt(mails)) - began;
}

/** Codes while the same Worker takes and sends one largest file after the other, or shows its dashboard again and again. */
export async function beside(stack: Stack): Promise<Line[]> {
  const provider = await stack.provider(0);
  const outboxes = await stack.both(provider);
  await warmUp(provider, outboxes);
  const attachments = [{ filename: 'large.pdf', content: randomBytes(FILE_BYTES).toString('base64') }];
  const line = async (what: string, workOf: (outbox: Outbox) => Promise<() => Promise<unknown>>): Promise<Line> => {
    const times = await inTurns(1, outboxes, async (outbox) => {
      let isOver = false;
      const work = await workOf(outbox);
      const busy = (async () => {
        while (!isOver) await work();
      })();
      const codes = await inTurns(LONE_CODES, [outbox], () => codeMs(provider, outbox));
      isOver = true;
      await busy;
      return median(codes.flat());
    });
    const [sealpost = Number.NaN, object] = times.flat();
    return { what: `A sign-in code beside ${what}, median`, unit: 'ms', sealpost, object };
  };
  const sendFile = async (outbox: Outbox): Promise<unknown> => {
    const mails = provider.mails(1, 'single');
    await outbox.post(mails.map((mail) => ({ ...mail, attachments })));
    return provider.lastAt(mails);
  };
  return [
    await line('pages of the dashboard', (outbox) => outbox.dashboard()),
    await line('files of 20 MiB', async (outbox) => () => sendFile(outbox)),
  ];
}

/** Codes while a backlog of this family drains. What leaves of it is replaced. */
export async function backlog(stack: Stack, family: Family, what: string): Promise<Line[]> {
  const sealpost = await codeBehind(stack, family, false);
  await stack.stop();
  const object = stack.run.build.hasObject ? await codeBehind(stack, family, true) : undefined;
  return [
    {
      what: `A sign-in code behind ${rounded(BACKLOG_MAILS)} mails ${what}, 99th percentile`,
      unit: 'ms',
      sealpost,
      object,
    },
  ];
}

async function codeBehind(stack: Stack, family: Family, isObject: boolean): Promise<number> {
  const provider = await stack.provider(PROVIDER_LIMIT);
  const outbox = await stack.sealpost(provider, { isObject });
  await warmUp(provider, [outbox]);
  outbox.schedule();
  await outbox.post(provider.mails(BACKLOG_MAILS, family));
  const codes: { mail: Mail; began: number }[] = [];
  const refill = async (): Promise<void> => {
    while (codes.length < BACKLOG_CODES) {
      if ((await provider.missing()) < BACKLOG_MAILS) await outbox.post(provider.mails(REQUEST_MAILS, family));
      else await sleep(REST_MS);
    }
  };
  const requests = [refill()];
  while (codes.length < BACKLOG_CODES) {
    const mails = provider.mails(1, 'sign_in');
    codes.push(...mails.map((mail) => ({ mail, began: Date.now() })));
    requests.push(outbox.post(mails));
    await sleep(CODE_INTERVAL_MS);
  }
  await Promise.all(requests);
  await sleep(LAST_CODE_MS);
  const times = (await provider.accepted(codes.map(({ mail }) => mail))).map(
    ({ at }, place) => at - (codes[place]?.began ?? 0),
  );
  const sent = times.filter(Number.isFinite);
  const others = (await provider.control.accepted()).length - sent.length;
  sayPart(
    '',
    `${sent.length} of ${times.length} codes and ${others} other mails went out; median ${rounded(median(times))} ms`,
  );
  return quantile(times, 0.99);
}

export async function burst(stack: Stack): Promise<Line[]> {
  const provider = await stack.provider(PROVIDER_LIMIT);
  const outbox = await stack.sealpost(provider);
  await warmUp(provider, [outbox]);
  outbox.schedule();
  const [mails, began] = [provider.mails(BURST_MAILS, 'ordinary'), Date.now()];
  await outbox.post(mails);
  return [
    {
      what: `${BURST_MAILS} ordinary mails at once, at the provider's limit`,
      unit: 's',
      sealpost: ((await provider.lastAt(mails)) - began) / 1_000,
    },
  ];
}

/** Kills a consumer during its call. The wait that follows is skipped on the clocks of Worker and queue. */
export async function death(stack: Stack): Promise<Line[]> {
  const goesOnAfter = async (kind: 'sealpost' | 'peer'): Promise<number> => {
    // Each has its own: the provider goes on counting a stalled call after its caller's death.
    const provider = await stack.provider(0);
    const outbox = await stack[kind](provider);
    await provider.control.faults({ kind: 'stall', count: -1 });
    await outbox.post(provider.mails(ORPHANED_MAILS, 'ordinary'));
    await until('a call is under way', async () => (await provider.control.faultsNow()).stalled > 0);
    const died = performance.now();
    await outbox.restart();
    await provider.control.clearFaults();
    const passedMs = (): number => performance.now() - died + outbox.queue.aheadMs;
    // A death comes half a minute before the next tick, on average.
    let nextTickMs = TICK_MS / 2;
    let firstMs: number | undefined;
    for (let missing = ORPHANED_MAILS; missing > 0; ) {
      if (passedMs() > ORPHANED_MS_MAX) throw new Error(`${missing} mails of a killed consumer did not go out`);
      await outbox.skip(SKIP_MS);
      if (kind === 'sealpost' && passedMs() >= nextTickMs) {
        nextTickMs += TICK_MS;
        await outbox.tick();
      }
      missing = await provider.missing();
      if (missing < ORPHANED_MAILS) firstMs ??= passedMs();
    }
    sayPart('', `${outbox.name}: the last of ${ORPHANED_MAILS} mails went out after ${rounded(passedMs() / 1_000)} s`);
    return (firstMs ?? Number.NaN) / 1_000;
  };
  return [
    {
      what: 'Mails of a killed consumer go on after',
      unit: 's',
      sealpost: await goesOnAfter('sealpost'),
      peer: await goesOnAfter('peer'),
    },
  ];
}

/** Nothing is sent meanwhile: on one machine, the consumers of one outbox would delay the answers of the other. */
export async function answers(stack: Stack): Promise<Line[]> {
  const provider = await stack.provider(0);
  const outboxes = [await stack.peer(provider), ...(await stack.both(provider))];
  await warmUp(provider, outboxes);
  for (const outbox of outboxes) await outbox.queue.hold(true);
  const line = async (what: string, requests: number, mailsEach: number): Promise<Line> => {
    const times = await inTurns(requests, outboxes, async (outbox) => {
      const [mails, began] = [provider.mails(mailsEach, 'ordinary'), performance.now()];
      await outbox.post(mails);
      return performance.now() - began;
    });
    const [peer, sealpost = Number.NaN, object] = times.map(median);
    return { what: `202 for ${what}, median`, unit: 'ms', sealpost, object, peer };
  };
  return [
    await line('one mail', SMALL_REQUESTS, 1),
    await line(`${LARGE_REQUEST_MAILS} mails`, LARGE_REQUESTS, LARGE_REQUEST_MAILS),
  ];
}
