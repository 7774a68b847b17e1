// Draws the orders and kills of crashes.mjs from a seed.
import { createHash } from 'node:crypto';

const ORDERS = 1_000;
const FAILING_PERCENT = 10;
const SLOW_PERCENT = 10;
const BUYERS_MAX = 8;

export const POINTS = ['commit', 'hand-over', 'deletion'].flatMap((step) => [`before ${step}`, `after ${step}`]);

export interface Order {
  id: number;
  /** The transaction fails unless it is positive. */
  amount: number;
  hasKey: boolean;
  /** What the request calls after its transaction. */
  call: 'handOver' | 'sweep()';
  /** Its transaction stays open until the next order has been placed. A batch of D1 cannot do that. */
  isSlow: boolean;
  /** A point such as "after commit". The next invocation that gets there stops. */
  stopAt?: string;
}

/** Orders that some buyers place at the same time, with one kill among them. */
export interface Round {
  victim: string;
  point: string;
  buyers: number;
  orders: Order[];
}

/** Returns a function that draws a whole number below its argument. */
export function diceOf(seed: string): (end: number) => number {
  let draws = 0;
  return (end) => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() % end;
}

/** Kills each process once at each point. The kill finds the other requests and Sealpost's sending wherever they are. */
export function planRounds(seed: string): Round[] {
  const below = diceOf(seed);
  const order = (id: number, stopAt?: string): Order => ({
    id,
    hasKey: below(2) === 0,
    call: below(2) === 0 ? 'handOver' : 'sweep()',
    isSlow: below(100) < SLOW_PERCENT,
    ...(stopAt ? { amount: 1, stopAt } : { amount: below(100) < FAILING_PERCENT ? 0 : 1 }),
  });
  const left = ['app', 'sealpost'].flatMap((victim) => POINTS.map((point) => ({ victim, point })));
  const kills = [...left].flatMap(() => left.splice(below(left.length), 1));
  const firstId = (round: number): number => 1 + Math.floor((round * (ORDERS - 1)) / kills.length);
  const rounds = kills.map(({ victim, point }, round): Round => {
    const length = firstId(round + 1) - firstId(round);
    const fatal = below(length);
    const orders = Array.from({ length }, (_, index) =>
      order(firstId(round) + index, index === fatal ? point : undefined),
    );
    return { victim, point, buyers: 1 + below(BUYERS_MAX), orders };
  });
  // No buyer comes after the last order, so its receipt depends on the scheduled handler.
  const point = 'after commit';
  return [...rounds, { victim: 'app', point, buyers: 1, orders: [order(ORDERS, point)] }];
}
