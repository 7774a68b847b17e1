// The Durable Object that holds the whole database, for deployments without Turso. It runs the Worker's transactions:
// `Engine` executes the SQL, `Capacity` refuses writes when space runs out, and `RowBudget` when the day's rows do.
//
// It also performs the small work that the Worker forwards (forward.ts), with the Worker's own handlers, and runs the
// relay by itself while the cron trigger does not (tick-timer.ts).
import { DurableObject } from 'cloudflare:workers';
import type * as Handlers from 'wasm-bindings';
import { wholeInstance } from '../instance.ts';
import { isFreePlan, objectOf, stampOf, usesObject, type WorkContext } from './calls.ts';
import { Capacity } from './capacity.ts';
import { isDailyLimit } from './daily-limit.ts';
import { Engine } from './engine.ts';
import { EventRuns } from './event-runs.ts';
import { forbidsForeignKeys, withoutForeignKeys } from './foreign-keys.ts';
import { nextTurn, runEvents, runHandler, runRequest } from './handlers.ts';
import { CONNECTIONS_MAX, Load } from './load.ts';
import { MigrationGuard } from './migration-guard.ts';
import {
  type Database,
  type DayRows,
  isRationed,
  type Need,
  type ObjectResponse,
  type Performed,
  type RowNeed,
  type Work,
} from './protocol.ts';
import { Rations } from './rations.ts';
import { RowBudget } from './row-budget.ts';
import { needOfBatch, needOfTick, TICK_NEED } from './small-backlog.ts';
import { needOfSend } from './small-request.ts';
import { TickTimer } from './tick-timer.ts';

const OVER_BUDGET_RESPONSE = JSON.stringify({ results: [{ type: 'error', error: { code: 'BLOCKED_BUDGET' } }] });
/** The schema version that has all the indexes of row-demand.ts. */
const DEMAND_VERSION = 31;

/** Returns undefined if Cloudflare's daily limit refuses the read. */
function unlessUsedUp<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (isDailyLimit(error)) return undefined;
    throw error;
  }
}

const canEventsWait = (work: Work): boolean => work.kind === 'request' && (work.isSend || work.visit !== undefined);

export class SealpostDatabase extends DurableObject implements Database {
  readonly #budget = isFreePlan(this.env) ? new RowBudget(this.ctx.storage, Math.random()) : undefined;
  readonly #engine = new Engine(this.ctx.storage);
  readonly #capacity = new Capacity(this.ctx.storage, this.#engine);
  readonly #migrations = this.#budget
    ? new MigrationGuard(this.ctx.storage, this.#capacity, this.#budget, this.env.DEPLOYMENT_ID)
    : this.#capacity;
  readonly #load = new Load();
  readonly #timer = new TickTimer(this.ctx.storage, this.env.TICK_MS);
  #rations: Rations | undefined;
  readonly #eventRuns: EventRuns = new EventRuns(async () =>
    runEvents(await wholeInstance(), this.env, this.#context(CONNECTIONS_MAX.events, nextTurn)),
  );

  async run(
    body: string | Uint8Array,
    version: number,
    need?: RowNeed,
    limitBytes?: number,
    wasRefused?: boolean,
    freeBytesMin?: number,
  ): Promise<ObjectResponse> {
    this.#load.noteCall(Date.now());
    if (limitBytes) this.#capacity.settingBytes = limitBytes;
    if (wasRefused) this.#capacity.hitPlanLimit();
    return this.#respond(typeof body === 'string' ? body : new TextDecoder().decode(body), version, freeBytesMin, need);
  }

  /** The platform holds back the result, and each call of a provider, until the preceding writes are durable. */
  async perform(stamp: string, work: Work): Promise<Performed> {
    // A stranger goes last, and does not make the object decline other work.
    if (isRationed(work)) await nextTurn();
    else this.#load.noteCall(Date.now());
    if (work.kind === 'tick') this.#timer.noteCronTick(Date.now());
    // After a deployment, an object that still has the earlier settings declines all work, so it does not keep a
    // removed token alive.
    if (stamp !== (await stampOf(this.env))) return { declined: 'other_deployment' };
    const handlers = await wholeInstance();
    // The Worker migrates, so that each script has its own call and time limit.
    if (!this.#engine.hasVersion(handlers.schemaVersion())) return { declined: 'schema_behind' };
    if (isRationed(work) && this.#budget) {
      this.#rations ??= new Rations(this.ctx.storage, this.#budget, stamp, () => this.#capacity.canSave);
      const context = this.#context(0, () => undefined);
      const run = () => runRequest(handlers, work, this.env, context);
      if (work.visit === 'health') return { response: await this.#rations.health(Date.now(), run) };
      // The core then shows its page for a failure, in the recipient's language.
      if (!this.#rations.admitsResubscription(Date.now()))
        context.runInside = async () => ({
          body: new TextEncoder().encode(OVER_BUDGET_RESPONSE),
          ...this.#capacity.report(),
        });
      context.startEventRun = () => this.#startEventRun(true);
      return { response: await run() };
    }
    // While an app is slow, the object takes only new mails, `/health` and links.
    if (this.#eventRuns.isSlow && !canEventsWait(work)) return { declined: 'slow_app' };
    const need = this.#needOf(work);
    if (!need) return { declined: 'large' };
    const release = isFreePlan(this.env) ? await this.#load.takeSoon(need) : this.#load.take(need, Date.now());
    if (!release) return { declined: 'busy' };
    const performed = this.#start(handlers, work, need, release);
    if (work.kind !== 'tick') return performed;
    await performed;
    return { leavesEvents: await this.#eventRuns.leavesEvents() };
  }

  /** Runs a tick that the cron trigger has missed. No Worker could take it, so it runs even if it is not small. */
  async alarm(): Promise<void> {
    this.#timer.noteFired(Date.now());
    // An object that the deployment has left must neither send its mails nor delete the new database's files from R2.
    if (!usesObject(this.env) || String(objectOf(this.env).id) !== String(this.ctx.id)) return;
    if (unlessUsedUp(() => this.#engine.isClosed())) return;
    // First, so that the next tick comes whatever happens to this one.
    await this.#saveTimer();
    const handlers = await wholeInstance();
    if (!unlessUsedUp(() => this.#engine.hasVersion(handlers.schemaVersion()))) return;
    await this.#start(handlers, { kind: 'tick' }, TICK_NEED, this.#load.take(TICK_NEED, Date.now()));
  }

  /** Returns the response, or undefined if the schema is too old. Tests override this method to inject faults. */
  async transact(body: string, version: number, freeBytesMin?: number): Promise<string | undefined> {
    this.#capacity.prepare(body.length);
    if (!this.#engine.hasVersion(version)) return undefined;
    // Migrations pass version 0. They skip the rules for mails, whose tables may not exist yet.
    return version > 0 ? this.#capacity.run(body, freeBytesMin) : this.#migrations.runLeaving(body, freeBytesMin);
  }

  /** Starts work, and calls `release` once all of it has ended. */
  #start(handlers: typeof Handlers, work: Work, need: Need, release: (() => void) | undefined): Promise<Performed> {
    const afterResponse: Promise<unknown>[] = [];
    // Ticks and files take a while. Awaiting each commit lets other calls in, and lets the clock advance.
    const isLong = work.kind === 'tick' || (work.kind === 'request' && !work.need);
    const giveWay = () => (isLong ? this.ctx.storage.sync().then(nextTurn) : undefined);
    const context = this.#context(need.connections, giveWay);
    context.waitUntil = (task) => afterResponse.push(task);
    context.startEventRun = () => this.#startEventRun(canEventsWait(work));
    const performed = runHandler(handlers, work, this.env, context);
    // The work goes on even if the Worker is gone.
    this.ctx.waitUntil(
      Promise.allSettled([performed])
        .then(() => Promise.allSettled(afterResponse))
        .then(release),
    );
    return performed;
  }

  async #respond(body: string, version: number, freeBytesMin?: number, need?: RowNeed): Promise<ObjectResponse> {
    const isRefused =
      need && this.#budget && this.#engine.hasVersion(version) && !this.#budget.admits(need, Date.now());
    const transact = () => this.transact(body, version, freeBytesMin);
    const run = need && forbidsForeignKeys(body) ? () => withoutForeignKeys(this.ctx.storage, transact) : transact;
    const text = isRefused ? OVER_BUDGET_RESPONSE : await run();
    const response = {
      body: text === undefined ? undefined : new TextEncoder().encode(text),
      ...this.#capacity.report(),
      dayRows: this.#reportRows(version),
    };
    // Only now is the free space known.
    await this.#saveTimer();
    return response;
  }

  /** A timer that cannot be set must fail no transaction. The next one tries again. */
  async #saveTimer(): Promise<void> {
    if (this.#capacity.canSave && (await this.#timer.save(Date.now()).catch(() => false))) this.#budget?.countSave();
  }

  /** If Cloudflare's own limit strikes here, the transaction's response must still reach its caller. */
  #reportRows(version: number): DayRows | undefined {
    let dayRows: DayRows | undefined;
    try {
      dayRows = this.#budget?.report(Date.now(), version > 0 && this.#engine.hasVersion(DEMAND_VERSION));
      if (this.#capacity.canSave) this.#budget?.save();
    } catch (error) {
      if (!isDailyLimit(error)) throw error;
    }
    return dayRows;
  }

  /** While an app is slow, a new mail's queue message or the next tick starts a run in the Worker. */
  #startEventRun(canWait: boolean): void {
    if (!(canWait && this.#eventRuns.isSlow)) this.ctx.waitUntil(this.#eventRuns.start());
  }

  #needOf(work: Work): Need | undefined {
    if (work.kind === 'request') return work.need ?? needOfSend(work, isFreePlan(this.env));
    const { sql } = this.ctx.storage;
    return work.kind === 'batch'
      ? needOfBatch(sql, work, Date.now(), isFreePlan(this.env))
      : needOfTick(sql, Date.now(), isFreePlan(this.env));
  }

  /** Each transaction first awaits `giveWay`. */
  #context(connections: number, giveWay: () => Promise<unknown> | undefined): WorkContext {
    return {
      connections,
      waitUntil: (task) => this.ctx.waitUntil(task),
      runInside: async (body, version, limitBytes, freeBytesMin, need) => {
        await giveWay();
        if (limitBytes) this.#capacity.settingBytes = limitBytes;
        return this.#respond(body, version, freeBytesMin, need);
      },
    };
  }
}
