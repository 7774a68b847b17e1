// Tells Sealpost of an app's sweeps, so that it can raise an alarm when they stop.
//
// A report is a hand-over of no rows, with a header that says so.
import type { Connection, Settings } from './connection.js';
import type { World } from './world.js';

const HEADER = 'sealpost-sweep';
/** Less than a minute, so that a job which runs each minute reports each time. */
const BETWEEN_REPORTS_MS_MIN = 50_000;
/** The next sweep reports again, so one try is enough. */
const REPORT_LIMITS = { tries: 1, tryMs: 5_000, callMs: 5_000 };

/** When this process last tried to report, for each binding, address and token. An outbox may last for one request. */
const triedAt = new WeakMap<object, Map<string, number>>();

export interface Watch {
  /** The headers with which a hand-over says that reports will follow. */
  headers: Record<string, string>;
  /** Call it after a full sweep without an error. It never rejects. */
  report(): Promise<void>;
}

export const NO_WATCH: Watch = { headers: {}, report: async () => {} };

export function watchOf({ fetcher, url, token }: Settings, connection: Connection, world: World): Watch {
  const [owner, key] = [fetcher ?? globalThis, JSON.stringify([url, token])];
  return {
    headers: { [HEADER]: 'expected' },
    async report() {
      const times = triedAt.get(owner) ?? new Map<string, number>();
      if (Math.abs(world.now() - (times.get(key) ?? -Infinity)) < BETWEEN_REPORTS_MS_MIN) return;
      triedAt.set(owner, times.set(key, world.now()));
      try {
        const holds = { list: 'rows', length: 0 };
        await connection.post('/v1/outbox', holds, '{"rows":[]}', { limits: REPORT_LIMITS }, { [HEADER]: 'done' });
      } catch (error) {
        console.warn('Sealpost: a sweep has run, but could not report that. If this lasts, it is an alarm.', error);
      }
    },
  };
}
