// Estimates how many mails the running Worker has stored, for job-rows.ts.
import type { Rows } from '../backup/worker.ts';
import type { Facts } from './facts.ts';
import { adminTokens, requestWithTokens } from './worker.ts';

const SAMPLES_MAX = 32;
const SAMPLE_MAILS = 200;
/** More mails with content than a day of the free plan can restore. */
const COUNTED_MAILS_MAX = 10_000;

/** Counts the mails that still have their content. Returns undefined if the Worker does not say. */
export async function countContents({ running, saved }: Pick<Facts, 'running' | 'saved'>): Promise<number | undefined> {
  if (!running?.url) return undefined;
  const request = { table: 'letters', limit: COUNTED_MAILS_MAX };
  const { body } = await requestWithTokens(`${running.url}/v1/backup/count`, adminTokens(saved), request);
  // Every parsed body is an object, so a number comes wrapped.
  return body instanceof Number ? Number(body) : undefined;
}

/**
 * Counting would read every mail. So this reads samples at even distances, and assumes that the sequence numbers below
 * each are as dense as its own. Returns undefined if the Worker does not list its mails.
 */
export async function estimateStoredMails({
  running,
  saved,
}: Pick<Facts, 'running' | 'saved'>): Promise<number | undefined> {
  if (!running?.url) return undefined;
  let mails = 0;
  let stride = 0;
  let after: number | undefined;
  for (;;) {
    const request = { after, limit: SAMPLE_MAILS };
    const { body } = await requestWithTokens<Rows>(`${running.url}/v1/backup/mails`, adminTokens(saved), request);
    if (!Array.isArray(body)) return undefined;
    const numbers = body.slice(1).map((row) => Number(row?.[0]));
    mails += numbers.length;
    if (numbers.length < SAMPLE_MAILS) return Math.round(mails);
    const [newest, oldest] = [Math.max(...numbers), Math.min(...numbers)];
    stride ||= Math.floor(newest / SAMPLES_MAX);
    after = Math.max(oldest - stride, 1);
    mails += ((oldest - after) * SAMPLE_MAILS) / (newest - oldest + 1);
  }
}
