// Draws the changes of bookings, and the kills and outages among them, from a seed.
import { diceOf, type Order, POINTS, type Round } from '../../e2e/shop/plan.ts';

/** So few that a move often repeats the reminder that waits, or an earlier one. */
export const DAYS = 3;
const CHANGES_MAX = 6;
/** A booking's changes are spread among those of this many others, so they often meet. */
const NEIGHBOURS = 3;
const BUYERS_MAX = 8;
const BOOKINGS_PER_KILL = 100;
const ROUNDS_PER_OUTAGE = 3;

/** An order to book, move or cancel. */
export interface Change extends Order {
  booking: number;
  /** From 1 to `DAYS`. Without one, the booking is canceled. */
  day: number | null;
  /** When the reminder is due, in Unix ms. */
  dueAt: number;
  /** Its hand-over reads its rows, and posts them only after the next changes. */
  isLate: boolean;
}

export interface BookingRound extends Round {
  orders: Change[];
  /** Sealpost is down for the whole round. */
  isOutage: boolean;
}

/** `dueAt` gives a day's time. With 600 bookings or more, each process is killed at each point. */
export function planBookings(seed: string, bookings: number, dueAt: (day: number) => number): BookingRound[] {
  const below = diceOf(seed);
  const changes = Array.from({ length: bookings }, (_, booking) =>
    Array.from({ length: 2 + below(CHANGES_MAX - 1) }, () => ({ booking, place: booking + below(NEIGHBOURS) })),
  )
    .flat()
    .sort((one, other) => one.place - other.place)
    .map(({ booking }, id): Change => {
      const day = below(DAYS + 1);
      return {
        id,
        booking,
        day: day || null,
        dueAt: dueAt(day),
        amount: below(8) === 0 ? 0 : 1,
        hasKey: true,
        call: below(2) === 0 ? 'handOver' : 'sweep()',
        isSlow: below(8) === 0,
        isLate: below(8) === 0,
      };
    });
  const killsOf = (victim: string) => {
    const left = [...POINTS];
    const points = POINTS.flatMap(() => left.splice(below(left.length), 1));
    return points
      .slice(0, Math.ceil(bookings / BOOKINGS_PER_KILL))
      .map((point) => ({ victim, point, isOutage: false }));
  };
  const ofSealpost = killsOf('sealpost');
  const kills = killsOf('app').flatMap((kill, at) => [
    // The rows of an outage also lose their requests, and so depend on later sweeps.
    ...(at % ROUNDS_PER_OUTAGE === 0 ? [{ victim: 'app', point: 'after commit', isOutage: true }] : []),
    kill,
    ...ofSealpost.slice(at, at + 1),
  ]);
  const first = (round: number): number => Math.floor((round * changes.length) / kills.length);
  return kills.map((kill, round) => {
    const orders = changes.slice(first(round), first(round + 1));
    // An early one, since a later hand-over has to get there if a sweep takes its row.
    const fatal = below(Math.ceil(orders.length / 2));
    return {
      ...kill,
      buyers: 2 + below(BUYERS_MAX - 1),
      orders: orders.map((order, at) => (at === fatal ? { ...order, amount: 1, stopAt: kill.point } : order)),
    };
  });
}
