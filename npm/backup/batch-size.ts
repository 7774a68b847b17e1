// Adapts the number of rows in a request to what the Worker can handle, because Cloudflare's free plan limits CPU time.
// Repeated failures halve the number, and a run of successes doubles it.

export const ROWS_MAX = 1_000;
const ROWS_MIN = 10;
const SUCCESSES_TO_GROW_MAX = 8;

/**
 * The Worker measures as many rows as it is asked for, but returns only those that fit a page's bytes. So the next
 * request asks for about as many as have come, or long rows would be read many times.
 */
export function nextPageRows(asked: number, received: number): number {
  return Math.ceil(received < asked ? Math.max(received, asked / 4) : Math.min(asked * 1.25, ROWS_MAX));
}

export class BatchSize {
  rows = ROWS_MAX;
  #successesToGrow = 1;
  #successes = 0;

  recordSuccess(): void {
    this.#successes += 1;
    if (this.#successes < this.#successesToGrow) return;
    this.#successes = 0;
    this.rows = Math.min(ROWS_MAX, this.rows * 2);
  }

  recordFailure(failuresOfRequest: number): void {
    // One failure may be chance. From the second on, the request is probably too large.
    if (failuresOfRequest === 1) return;
    this.rows = Math.max(ROWS_MIN, Math.floor(this.rows / 2));
    // Once for each such request, become slower to grow again.
    if (failuresOfRequest === 2) {
      this.#successes = 0;
      this.#successesToGrow = Math.min(SUCCESSES_TO_GROW_MAX, this.#successesToGrow * 2);
    }
  }
}
