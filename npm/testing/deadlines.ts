// `advance` moves Sealpost's clock, but not the app's. A time does not say which of them it means, so the mail's other
// fields decide. A mail with a `notBefore` or a future `businessAt` is about an appointment, and keeps its times. In any
// other, `notAfter` ends the life of something like a link, and the mail gets the time that is left by the app's clock.

export type Fields = Record<string, unknown>;

interface Deadlines {
  /** Returns the intent, or a copy with later times. `madeAtMs` is the test clock's time at its `send` or commit. */
  keepFresh(intent: Fields, madeAtMs: number): Fields;
  /** Puts the deadlines in a response's JSON back to those that the app has given. */
  restore(json: string): string;
}

/** Unix ms, or NaN for a duration and for a time without an offset, which the core refuses. */
const instantOf = (value: unknown): number =>
  typeof value === 'string' && /^\d{4}-.*:\d\d:.*(Z|[+-][\d:]+)$/i.test(value) ? Date.parse(value) : Number.NaN;

export function freshDeadlines(startMs: number): Deadlines {
  /** A mail's deadline is judged once. So a repetition equals the first request, and a known deadline can pass. */
  const shifts = new Map<string, number>();
  /** The app's own time, by the one that it was moved to. */
  const originals = new Map<number, string>();

  function shiftOf(deadlineMs: number, businessAtMs: number, madeAtMs: number): number {
    const appMs = Date.now();
    // A test that sets `now` may also write its times by that clock.
    const isByTestClock = Math.abs(deadlineMs - startMs) < Math.abs(deadlineMs - appMs);
    return isByTestClock || businessAtMs > appMs ? 0 : Math.max(madeAtMs - appMs, 0);
  }

  return {
    keepFresh(intent, madeAtMs) {
      const { family, key, idempotencyKey, revision = 0, notBefore = null, notAfter, businessAt } = intent;
      // A duration counts from `businessAt`.
      const field = /^[+-]?P/.test(String(notAfter)) ? 'businessAt' : 'notAfter';
      const ownMs = instantOf(intent[field]);
      if (notBefore !== null || Number.isNaN(ownMs)) return intent;
      const name = JSON.stringify([family, key, idempotencyKey, revision, ownMs]);
      const shiftMs = shifts.get(name) ?? shiftOf(ownMs, instantOf(businessAt), madeAtMs);
      shifts.set(name, shiftMs);
      if (shiftMs === 0) return intent;
      originals.set(ownMs + shiftMs, new Date(ownMs).toJSON());
      const shifted = ['notAfter', 'businessAt'].map((each) => [
        each,
        new Date(instantOf(intent[each]) + shiftMs).toJSON(),
      ]);
      return { ...intent, ...Object.fromEntries(shifted.filter(([, time]) => time !== null)) };
    },
    restore: (json) => json.replace(/(?<="notAfter":")[^"]+/g, (time) => originals.get(Date.parse(time)) ?? time),
  };
}
