// Keeps the day's budget of rows on Cloudflare's free plan: what is used (row-meter.ts) and what is still to come
// (row-demand.ts). row-rules.ts decides what fits. On a paid plan, the object has no `RowBudget`.
//
// The state is saved with each step of the meter. A crash loses less than a step, and counts that are made again.
import type { Storage } from 'cloudflare:workers';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './growth.ts';
import type { DayRows, RowCount, RowNeed } from './protocol.ts';
import { countDueOn, countOwed, isOfLastWeek, readAppEvents, requestsAfter } from './row-demand.ts';
import { RowMeter } from './row-meter.ts';
import { bulkMailsThatFit, type Day, fits, isLow, NO_ROWS, RANKS, spare, usualOf } from './row-rules.ts';

/** The key in the object's key-value storage. */
const KEY = 'rows';
/** The demand is counted again after so many written rows, since no mail changes without some, or after this time. */
const RECOUNT = { written: 256, ms: 15 * MINUTE_MS };
/**
 * So many requests for ordinary mail within this time are taken for a newsletter that is sent in a loop. It gives way
 * early, because later ordinary mail may be a code: Resend's API does not tell them apart.
 */
const LOOP = { requests: 20, ms: MINUTE_MS, rank: RANKS.indexOf('large') };

interface Demand extends Pick<Day, 'owed' | 'requests' | 'usual' | 'appEvents'> {
  /** When it was counted: the time, the day's written rows, and the newest mail. */
  at: number;
  written: number;
  seq: number;
}

interface State {
  /** Days since 1970, in UTC. */
  day: number;
  steps: RowCount;
  /** Once set, it stays for the day, so that its alarm is raised once. */
  isLow: boolean;
  demand?: Demand;
}

const NO_DEMAND: Demand = {
  owed: { unsent: 0, unconfirmed: 0 },
  requests: { all: 0, urgent: 0 },
  usual: usualOf([]),
  appEvents: 'webhook',
  at: 0,
  written: 0,
  seq: 0,
};

const dayOf = (time: number): number => Math.floor(time / DAY_MS);

export class RowBudget {
  readonly #storage: Storage;
  readonly #meter: RowMeter;
  /** When the latest requests for ordinary mail came. */
  readonly #askedAt: number[] = [];
  #state: State;
  /** Whether the state has changed in a way that cannot wait for the meter's next step. */
  #mustSave = false;

  constructor(storage: Storage, random: number) {
    this.#storage = storage;
    this.#meter = new RowMeter(storage.sql, random);
    this.#state = storage.kv.get<State>(KEY) ?? { day: 0, steps: NO_ROWS, isLow: false };
    this.#meter.startAt(this.#state.steps);
  }

  // A transaction is refused before it runs, since rows that are rolled back count too.
  /** Whether a transaction with this need may run. The schema must be up to date. */
  admits(need: RowNeed, now: number): boolean {
    const isLater = dayOf(need.dueAt) > dayOf(now);
    const unsentThen = isLater ? countDueOn(this.#storage.sql, dayOf(need.dueAt)) : undefined;
    const rank = RANKS[need.rank] === 'ordinary' && this.#isInLoop(now) ? LOOP.rank : need.rank;
    if (fits(this.#today(now, true), { ...need, rank }, unsentThen)) return true;
    // Many apps ignore an error, so the team must hear of refused mail.
    if (need.rank >= RANKS.indexOf('large')) this.#markLow();
    return false;
  }

  /** Counts rows that the runtime does not report. */
  add(rows: RowCount, now: number): void {
    this.#today(now, false);
    this.#meter.add(rows);
  }

  /** Without `hasSchema`, the outbox is not read. */
  report(now: number, hasSchema: boolean): DayRows {
    const today = this.#today(now, hasSchema);
    if (isLow(today)) this.#markLow();
    return {
      used: today.used,
      isLow: this.#state.isLow,
      bulkMails: bulkMailsThatFit(today),
      spare: RANKS.map((rank) => spare(today, rank)),
    };
  }

  /** Saves the state if that is due. Call it after `report`, in the same turn as the statements that it counts. */
  save(): void {
    const { steps } = this.#meter;
    const saved = this.#state.steps;
    if (!this.#mustSave && steps.written === saved.written && steps.read === saved.read) return;
    this.countSave();
    this.#state.steps = this.#meter.steps;
    this.#mustSave = false;
    this.#storage.kv.put(KEY, this.#state);
  }

  /** Counts a write to the key-value storage. */
  countSave(): void {
    this.#meter.add({ written: 1, read: 0 });
  }

  #isInLoop(now: number): boolean {
    const oldest = this.#askedAt.push(now) > LOOP.requests ? this.#askedAt.shift() : undefined;
    return oldest !== undefined && now - oldest < LOOP.ms;
  }

  #markLow(): void {
    this.#mustSave ||= !this.#state.isLow;
    this.#state.isLow = true;
  }

  #today(now: number, hasSchema: boolean): Day {
    if (dayOf(now) > this.#state.day) {
      this.#state = { day: dayOf(now), steps: NO_ROWS, isLow: false };
      this.#meter.startAt(NO_ROWS);
    }
    const { at, written } = this.#state.demand ?? NO_DEMAND;
    const isOld = now - at >= RECOUNT.ms;
    if (hasSchema && (isOld || this.#meter.steps.written - written >= RECOUNT.written)) {
      this.#state.demand = this.#countDemand(now);
      this.#mustSave ||= isOld;
    }
    // A saved demand may lack `appEvents`.
    return { ...NO_DEMAND, ...this.#state.demand, used: this.#meter.used, msLeft: DAY_MS - (now % DAY_MS) };
  }

  /** The day's first count reads the last week's mails, and later ones only the new mails. */
  #countDemand(now: number): Demand {
    const { sql } = this.#storage;
    const { day, demand } = this.#state;
    const { seq, requests } = demand ?? NO_DEMAND;
    const days = requestsAfter(sql, seq);
    const { all, urgent } = days.find((counted) => counted.day === day) ?? NO_DEMAND.requests;
    return {
      owed: countOwed(sql, now, Math.max((day + 1) * DAY_MS, now + HOUR_MS)),
      requests: { all: requests.all + all, urgent: requests.urgent + urgent },
      usual: demand?.usual ?? usualOf(days.filter((counted) => isOfLastWeek(counted, day))),
      appEvents: readAppEvents(sql),
      at: now,
      written: this.#meter.steps.written,
      seq: Math.max(seq, ...days.map((counted) => counted.seq)),
    };
  }
}
