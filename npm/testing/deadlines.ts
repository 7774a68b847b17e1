// `advance` moves Sealpost's clock, but not the app's. So the app would give a fresh link a deadline that Sealpost has
// long left behind. Such an email keeps the time that it has left by the app's clock. All other times stay as they
// are, since the time of an appointment means the same before and after `advance`.

export type Fields = Record<string, unknown>;

/** Returns the intent, or a copy with later times. `madeAtMs` is the test clock's time at its `send` or commit. */
export type KeepFresh = (intent: Fields, madeAtMs: number) => Fields;

const TIME_FIELDS = ['notBefore', 'notAfter', 'businessAt'];

/** Unix ms, or NaN for a duration and for a time without an offset, which the core refuses. */
const instantOf = (value: unknown): number =>
  typeof value === 'string' && /^\d{4}-.*:\d\d:.*(Z|[+-][\d:]+)$/i.test(value) ? Date.parse(value) : Number.NaN;

export function freshDeadlines(startMs: number): KeepFresh {
  const appStartMs = Date.now();
  /** An email's deadline is judged once. So a repetition equals the first request, and a known deadline can pass. */
  const shifts = new Map<string, number>();

  function shiftOf(deadlineMs: number, madeAtMs: number): number {
    const appMs = Date.now();
    // A test that sets `now` may also write its times by that clock.
    const isByAppClock =
      deadlineMs >= Math.min(appMs, appStartMs) && Math.abs(deadlineMs - appMs) <= Math.abs(deadlineMs - startMs);
    return isByAppClock && deadlineMs <= madeAtMs ? Math.max(madeAtMs - appMs, 0) : 0;
  }

  return (intent, madeAtMs) => {
    const { family, key, idempotencyKey, revision = 0, notAfter, businessAt } = intent;
    // A duration counts from `businessAt`.
    const deadlineMs = instantOf(/^[+-]?P/.test(String(notAfter)) ? businessAt : notAfter);
    if (Number.isNaN(deadlineMs)) return intent;
    const name = JSON.stringify([family, key, idempotencyKey, revision, deadlineMs]);
    const shiftMs = shifts.get(name) ?? shiftOf(deadlineMs, madeAtMs);
    shifts.set(name, shiftMs);
    if (shiftMs === 0) return intent;
    const shifted = TIME_FIELDS.map((field) => [field, new Date(instantOf(intent[field]) + shiftMs).toJSON()]);
    return { ...intent, ...Object.fromEntries(shifted.filter(([, time]) => time !== null)) };
  };
}
