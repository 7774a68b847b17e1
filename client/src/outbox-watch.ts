// Tells Sealpost of an app's sweeps, so that it can raise an alarm when they stop.
//
// A report is a hand-over of no rows, with a header that says so. Like any hand-over, it gets production's table marked.
import type { Settings } from './connection.js';
import { isTableTaken, type MarkedPost } from './outbox-mark.js';
import type { OutboxTable } from './outbox-table.js';
import type { World } from './world.js';

const HEADER = 'sealpost-sweep';
/** Less than a minute, so that a job which runs each minute reports each time. */
const BETWEEN_REPORTS_MS_MIN = 50_000;
/** The next sweep reports again, so one try is enough. */
const REPORT_LIMITS = { tries: 1, tryMs: 5_000, callMs: 5_000 };

/** When this process last tried to report, for each binding, address, token and mark. An outbox may last for one request. */
const triedAt = new WeakMap<object, Map<string, number>>();

export interface Watch {
  /** The headers with which a hand-over says that reports will follow. */
  headers: Record<string, string>;
  /** Call it after a full sweep without an error. It rejects only if the table is another's. */
  report(table: OutboxTable, marked: MarkedPost): Promise<void>;
}

export function watchOf({ fetcher, url, token }: Settings, isWatched: boolean, world: World): Watch {
  const owner = fetcher ?? globalThis;
  const saying = (word: string): Record<string, string> => (isWatched ? { [HEADER]: word } : {});
  return {
    headers: saying('expected'),
    async report(table, marked) {
      const keyNow = (): string => JSON.stringify([url, token, isWatched, table.mark]);
      const [key, times] = [keyNow(), triedAt.get(owner) ?? new Map<string, number>()];
      if (Math.abs(world.now() - (times.get(key) ?? -Infinity)) < BETWEEN_REPORTS_MS_MIN) return;
      // Without the watch, the request only serves to get an empty table marked.
      if (!isWatched && table.mark !== null) return;
      triedAt.set(owner, times.set(key, world.now()));
      if (!isWatched && marked.isAdmitted) return;
      try {
        await marked.with(saying('done'))([], { limits: REPORT_LIMITS });
      } catch (error) {
        if (isTableTaken(error)) {
          times.delete(key);
          throw error;
        }
        console.warn('Sealpost: a sweep has run, but could not report that. If this lasts, it is an alarm.', error);
      }
      // This table has got its mark, and the app's next one need not wait for its own.
      if (keyNow() !== key) times.set(keyNow(), world.now()).delete(key);
    },
  };
}
