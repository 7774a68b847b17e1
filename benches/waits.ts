// The latency benchmarks: how long a person waits for a mail, and an app for a response. Sealpost runs with a new
// project's settings. A "code" is a mail with a sign-in code.
//
// A `Result` has up to four figures: Sealpost on Turso's protocol (`sealpost`), Sealpost on the Durable Object
// (`object`), the minimal outbox in peer/ (`peer`), and no outbox at all (`direct`). `inTurns(n, contenders, measure)`
// measures each contender `n` times, and returns a list of figures for each.
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { sayPart } from '../npm/lib/say.mjs';
import { LONE_MAILS } from './app.ts';
import { type Outbox, REQUEST_MAILS, TICK_MS } from './outbox.ts';
import { type Family, type Mail, type Provider, until } from './provider.ts';
import { PROVIDER_LIMIT, type Stack } from './stack.ts';
import { inTurns, median, quantile, type Result, rounded } from './table.ts';

/** How many codes are sent one at a time. */
const SINGLE_CODES = 15;
/** The pause between two such codes, in which Sealpost's and the provider's rate limits recover. */
const PAUSE_MS = 150;
/** The size of the backlog, and the number of codes that have to overtake it. */
const BACKLOG_MAILS = 10_000;
const BACKLOG_CODES = 100;
/** The time between two of these codes. It is deliberately out of step with the rate limit. */
const CODE_INTERVAL_MS = 290;
/** How long the last code is given to arrive. */
const LAST_CODE_MS = 3_000;
const FILE_BYTES = 20 * 2 ** 20;
const BURST_MAILS = 300;
/** How many mails the queue consumer holds when it is killed. */
const ORPHANED_MAILS = 20;
/** After the crash, the clocks advance in steps of this size, up to `ORPHANED_MS_MAX`. */
const SKIP_MS = 1_000;
const ORPHANED_MS_MAX = 20 * 60_000;
/** How many requests are timed with one mail, and how many with `LARGE_REQUEST_MAILS`. */
const SMALL_REQUESTS = 100;
const LARGE_REQUESTS = 50;
const LARGE_REQUEST_MAILS = 20;

/** Sends a few mails, so that no result includes the Worker's cold start. */
export async function warmUp(provider: Provider, outboxes: Outbox[]): Promise<void> {
  for (const outbox of outboxes) {
    for (const family of ['sign_in', 'ordinary', 'ordinary'] as const) await outbox.post(provider.mails(1, family));
    await outbox.untilIdle();
  }
  await provider.untilAllAccepted();
  await sleep(PAUSE_MS);
}

/** Times the small app's mails on an idle system. Posting straight to `provider` gives the baseline without an outbox. */
export async function loneMail(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider(PROVIDER_LIMIT);
  const peerOutbox = await stack.peer(provider);
  const app = { hasHandler: true };
  const onTurso = await stack.sealpost(provider, { app });
  const onObject = await stack.sealpost(provider, { app, isObject: true });
  await warmUp(provider, [peerOutbox, onTurso, onObject]);
  const time = async (outbox: Outbox, family: Family): Promise<number> => {
    const ms = await timeOneMail(provider, outbox, family);
    await outbox.untilIdle();
    return ms;
  };
  const timeWoken = async (family: Family): Promise<number> => {
    await onObject.hibernate();
    const { wakings } = (await onObject.state()).counts;
    const ms = await time(onObject, family);
    if ((await onObject.state()).counts.wakings === wakings) throw new Error('the object did not hibernate');
    return ms;
  };
  // The baselines treat all mails alike.
  const turns = [
    () => timeOneMail(provider, provider, 'ordinary'),
    () => time(peerOutbox, 'ordinary'),
    ...LONE_MAILS.flatMap(({ family }) => [
      () => time(onTurso, family),
      () => time(onObject, family),
      () => timeWoken(family),
    ]),
  ];
  const [direct, peer, ...medians] = (await inTurns(stack.repetitions(SINGLE_CODES), turns, (turn) => turn())).map(
    median,
  );
  return LONE_MAILS.flatMap(({ what }): Result[] => {
    const [sealpost = Number.NaN, object, woken] = medians.splice(0, 3);
    return [
      { what: `To the provider: ${what}, median`, unit: 'ms', sealpost, object, peer, direct },
      {
        what: `To the provider: ${what} after hibernation, median`,
        unit: 'ms',
        sealpost: Number.NaN,
        object: woken,
        peer,
        direct,
      },
    ];
  });
}

async function timeOneMail(provider: Provider, sender: Provider | Outbox, family: Family): Promise<number> {
  await sleep(PAUSE_MS);
  const mails = provider.mails(1, family);
  const began = Date.now();
  await sender.post(mails);
  return (await provider.lastAcceptedAt(mails)) - began;
}

/** Times codes while the same Worker is kept busy with attachments of the maximum size, or with its dashboard. */
export async function codeBesideWork(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider();
  const outboxes = await stack.sealpostOnEachDatabase(provider);
  await warmUp(provider, outboxes);
  const attachments = [{ filename: 'large.pdf', content: randomBytes(FILE_BYTES).toString('base64') }];
  /** `prepareWork` returns the background work, which is repeated for as long as codes are being timed. */
  const measure = async (
    what: string,
    prepareWork: (outbox: Outbox) => Promise<() => Promise<unknown>>,
  ): Promise<Result> => {
    const times = await inTurns(1, outboxes, async (outbox) => {
      let isOver = false;
      const work = await prepareWork(outbox);
      const backgroundWork = (async () => {
        while (!isOver) await work();
      })();
      const codes = await inTurns(SINGLE_CODES, [outbox], () => timeOneMail(provider, outbox, 'sign_in'));
      isOver = true;
      await backgroundWork;
      return median(codes.flat());
    });
    const [sealpost = Number.NaN, object] = times.flat();
    return { what: `A sign-in code beside ${what}, median`, unit: 'ms', sealpost, object };
  };
  const sendFile = async (outbox: Outbox): Promise<unknown> => {
    const mails = provider.mails(1, 'single');
    await outbox.post(mails.map((mail) => ({ ...mail, attachments })));
    return provider.lastAcceptedAt(mails);
  };
  return [
    await measure('pages of the dashboard', (outbox) => outbox.dashboard()),
    await measure('files of 20 MiB', async (outbox) => () => sendFile(outbox)),
  ];
}

/** Times codes while a backlog of this family is being sent. The backlog is refilled to keep its size. */
export async function backlog(stack: Stack, family: Family, what: string): Promise<Result[]> {
  const sealpost = await codeBehindBacklog(stack, family, { isObject: false });
  await stack.stop();
  const object = await codeBehindBacklog(stack, family, { isObject: true });
  return [
    {
      what: `A sign-in code behind ${rounded(BACKLOG_MAILS)} mails ${what}, 99th percentile`,
      unit: 'ms',
      sealpost,
      object,
    },
  ];
}

/** Returns the 99th percentile of the codes' latency, on the Durable Object or on Turso's protocol. */
async function codeBehindBacklog(stack: Stack, family: Family, { isObject }: { isObject: boolean }): Promise<number> {
  const provider = await stack.provider(PROVIDER_LIMIT);
  const outbox = await stack.sealpost(provider, { isObject });
  await warmUp(provider, [outbox]);
  outbox.schedule();
  await outbox.post(provider.mails(BACKLOG_MAILS, family));
  const codes: { mail: Mail; began: number }[] = [];
  const refill = async (): Promise<void> => {
    while (codes.length < BACKLOG_CODES) {
      if ((await provider.missing()) < BACKLOG_MAILS) await outbox.post(provider.mails(REQUEST_MAILS, family));
      else await sleep(PAUSE_MS);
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
  const accepted = await provider.accepted(codes.map(({ mail }) => mail));
  const times = accepted.map(({ at }, index) => at - (codes[index]?.began ?? 0));
  // A code that has not gone out has the time `Infinity`.
  const sent = times.filter(Number.isFinite);
  const otherMailsSent = (await provider.control.accepted()).length - sent.length;
  sayPart(
    '',
    `${sent.length} of ${times.length} codes and ${otherMailsSent} other mails went out; median ${rounded(median(times))} ms`,
  );
  return quantile(times, 0.99);
}

export async function burst(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider(PROVIDER_LIMIT);
  const outbox = await stack.sealpost(provider);
  await warmUp(provider, [outbox]);
  outbox.schedule();
  const mails = provider.mails(BURST_MAILS, 'ordinary');
  const began = Date.now();
  await outbox.post(mails);
  return [
    {
      what: `${BURST_MAILS} ordinary mails at once, at the provider's limit`,
      unit: 's',
      sealpost: ((await provider.lastAcceptedAt(mails)) - began) / 1_000,
    },
  ];
}

/**
 * Kills a consumer during a provider call, and measures how soon the first of its mails goes out. The clocks of the
 * Worker and the queue are advanced instead of waiting.
 */
export async function crashRecovery(stack: Stack): Promise<Result[]> {
  const recoverySeconds = async (kind: 'sealpost' | 'peer'): Promise<number> => {
    // Each outbox gets its own provider, which keeps counting a stalled call after the caller has crashed.
    const provider = await stack.provider();
    const outbox = await stack[kind](provider);
    // Make every provider call hang (-1 means no limit).
    await provider.control.faults({ kind: 'stall', count: -1 });
    await outbox.post(provider.mails(ORPHANED_MAILS, 'ordinary'));
    await until('a call is under way', async () => (await provider.control.faultsNow()).stalled > 0);
    const crashedAt = performance.now();
    await outbox.restart();
    await provider.control.clearFaults();
    // Real time plus skipped time.
    const elapsedMs = (): number => performance.now() - crashedAt + outbox.queue.aheadMs;
    // On average, a crash happens half a minute before the next cron run.
    let nextTickMs = TICK_MS / 2;
    let firstMs: number | undefined;
    let missing = ORPHANED_MAILS;
    while (missing > 0) {
      if (elapsedMs() > ORPHANED_MS_MAX) throw new Error(`${missing} mails of a killed consumer did not go out`);
      await outbox.skip(SKIP_MS);
      if (kind === 'sealpost' && elapsedMs() >= nextTickMs) {
        nextTickMs += TICK_MS;
        await outbox.tick();
      }
      missing = await provider.missing();
      if (missing < ORPHANED_MAILS) firstMs ??= elapsedMs();
    }
    sayPart('', `${outbox.name}: the last of ${ORPHANED_MAILS} mails went out after ${rounded(elapsedMs() / 1_000)} s`);
    return (firstMs ?? Number.NaN) / 1_000;
  };
  return [
    {
      what: 'Mails of a killed consumer go on after',
      unit: 's',
      sealpost: await recoverySeconds('sealpost'),
      peer: await recoverySeconds('peer'),
    },
  ];
}

/**
 * Times the 202 response. The queues are held and inline sends are awaited, because on one machine the sending of one
 * outbox would delay the responses of the other.
 */
export async function responseTimes(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider();
  const outboxes = [await stack.peer(provider), ...(await stack.sealpostOnEachDatabase(provider))];
  await warmUp(provider, outboxes);
  for (const outbox of outboxes) await outbox.queue.hold(true);
  const measure = async (what: string, requests: number, mailsEach: number): Promise<Result> => {
    const times = await inTurns(stack.repetitions(requests), outboxes, async (outbox) => {
      const mails = provider.mails(mailsEach, 'ordinary');
      const began = performance.now();
      await outbox.post(mails);
      const ms = performance.now() - began;
      await outbox.untilFinished();
      return ms;
    });
    const [peer, sealpost = Number.NaN, object] = times.map(median);
    return { what: `202 for ${what}, median`, unit: 'ms', sealpost, object, peer };
  };
  return [
    await measure('one mail', SMALL_REQUESTS, 1),
    await measure(`${LARGE_REQUEST_MAILS} mails`, LARGE_REQUESTS, LARGE_REQUEST_MAILS),
  ];
}
