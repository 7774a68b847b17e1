// Forecasts in how many days the Durable Object will be full, from one sample of its size per day.

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
/** The number of daily samples kept. Eight span a whole week, including its quiet days. */
const SIZES_MAX = 8;

export interface Size {
  at: number;
  bytes: number;
}

/** Appends a sample if the newest is at least a day old. Otherwise it returns the same array. */
export function withSize(sizes: Size[], size: Size): Size[] {
  const newest = sizes.at(-1);
  return newest && size.at - newest.at < DAY_MS ? sizes : [...sizes, size].slice(-SIZES_MAX);
}

/**
 * Returns the whole days until `fullBytes`, or Infinity without growth. It uses the fastest growth since any sample, so
 * that one clean-up does not hide the trend.
 */
export function daysLeft(sizes: Size[], now: Size, fullBytes: number): number {
  // Growth since a sample is spread over at least a day, so that a short burst is not taken for the daily rate. With a
  // single sample there is no full day to go by yet, so an hour is enough.
  const shortestMs = sizes.length > 1 ? DAY_MS : HOUR_MS;
  const bytesPerDay = Math.max(
    0,
    ...sizes.map(({ at, bytes }) => ((now.bytes - bytes) * DAY_MS) / Math.max(now.at - at, shortestMs)),
  );
  return now.bytes >= fullBytes ? 0 : Math.floor((fullBytes - now.bytes) / bytesPerDay);
}
