// An outbox's rows and a `send` with `replace` are stamped outside the test client, which has a clock of its own. So
// each stamp gets the time that this clock showed then: a row ages by `advance`, and by nothing else. That clock stands
// still in between, so the real order moves into `seq`.
import { runInNewContext } from 'node:vm';

/** Sealpost orders the changes of a key by `at`, and then by `seq`. */
export interface Stamp {
  at: number;
  seq: number;
}

export interface CommitTimes {
  clockMovedTo(testMs: number): void;
  /** Translates a row's `committedAt` and `seq`. The same row always gets the same stamp. */
  ofRow(row: Stamp): Stamp;
  /** Translates a request's `requestedAt` and `seq`, if it has them. A retry gets the stamp of its first attempt. */
  ofRequest(request: Stamp | undefined, text: string): Stamp;
  /** Translates a stamp back, so that the client can compare it with the rows of its table. */
  toReal(stamp: Stamp): Stamp;
}

/** Keeps the commits before and after a move of the clock apart, although D1's times are whole milliseconds. */
const GAP_MS = 3;

/** A translated `seq` counts real milliseconds. Each has this many places for rows, and then as many for requests. */
const PLACES = 2 ** 25;
/** About 37 hours, which keeps a `seq` below 2^53. */
const ELAPSED_MS_MAX = 2 ** 27 - 1;

/** The `Date` of a new context is out of reach of a test's fake timers. */
const realNow: () => number = runInNewContext('Date.now');

const isDateReal = (): boolean => realNow() <= Date.now() && Date.now() <= realNow();

const letGapPass = (): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, GAP_MS);

const compare = (one: Stamp, other: Stamp): number => one.at - other.at || one.seq - other.seq;

export function commitTimes(startMs: number): CommitTimes {
  const start = { realMs: realNow(), testMs: startMs };
  const moves = [start];
  /** A row from a clock that is ahead would otherwise follow each later move. */
  const rows = new Map<string, { own: Stamp; translated: Stamp }>();
  const requests = new Map<string, { own: Stamp; translated: Stamp }>();
  let arrivals = 0;

  function stampOf(realMs: number, place: number): Stamp {
    const move = moves.findLast((each) => each.realMs <= realMs);
    const elapsedMs = Math.min(Math.max(realMs - start.realMs, 0), ELAPSED_MS_MAX);
    // A row from before the start keeps the age that it had then.
    const at = Math.round(move?.testMs ?? start.testMs - (start.realMs - realMs));
    return { at, seq: elapsedMs * 2 * PLACES + place };
  }

  const ofArrival = (): Stamp => stampOf(realNow(), PLACES + (++arrivals % PLACES));

  function ofNewRequest(own: Stamp): Stamp {
    const isRealTime = isDateReal() && own.at >= start.realMs && own.at <= realNow();
    if (isRealTime) return stampOf(own.at, PLACES + (own.seq % PLACES));
    // A fake time does not say when the request was made. So it counts from its arrival, but stays behind a request
    // that has overtaken it. One from the future has not: the test has set its timers back since.
    const [next] = [...requests.values()]
      .filter((other) => compare(other.own, own) > 0 && other.own.at <= Date.now())
      .map(({ translated }) => translated)
      .sort(compare);
    return next ? { at: next.at, seq: next.seq - 1 } : ofArrival();
  }

  return {
    clockMovedTo(testMs) {
      letGapPass();
      moves.push({ realMs: realNow(), testMs });
      letGapPass();
    },
    ofRow({ at, seq }) {
      const name = `${at} ${seq}`;
      const row = rows.get(name) ?? { own: { at, seq }, translated: stampOf(at, seq % PLACES) };
      rows.set(name, row);
      return row.translated;
    },
    toReal(stamp) {
      const row = [...rows.values()].find(({ translated }) => compare(translated, stamp) === 0);
      return row?.own ?? { at: start.realMs + Math.floor(stamp.seq / (2 * PLACES)), seq: stamp.seq % (2 * PLACES) };
    },
    ofRequest(own, text) {
      if (!own) return ofArrival();
      const request = requests.get(text) ?? { own, translated: ofNewRequest(own) };
      requests.set(text, request);
      return request.translated;
    },
  };
}
