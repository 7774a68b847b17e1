// How long the object's room lasts, from its size on each of the last days.

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
/** Enough for a whole week, with its quiet days. */
const SIZES_MAX = 8;

export interface Size {
  at: number;
  bytes: number;
}

/** The same list until its newest size is a day old. */
export function withSize(sizes: Size[], size: Size): Size[] {
  return size.at - (sizes.at(-1)?.at ?? -DAY_MS) < DAY_MS ? sizes : [...sizes, size].slice(-SIZES_MAX);
}

/** Whole days until `fullBytes`; Infinity without growth. The fastest growth counts, so that one clean-up does not hide it. */
export function daysLeft(sizes: Size[], now: Size, fullBytes: number): number {
  // A part of a day stands for the whole only on the first.
  const shortestMs = sizes.length > 1 ? DAY_MS : HOUR_MS;
  const bytesPerDay = Math.max(
    0,
    ...sizes.map(({ at, bytes }) => ((now.bytes - bytes) * DAY_MS) / Math.max(now.at - at, shortestMs)),
  );
  return now.bytes >= fullBytes ? 0 : Math.floor((fullBytes - now.bytes) / bytesPerDay);
}
