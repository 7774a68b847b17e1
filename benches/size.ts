// Measures the bytes that a mail occupies in Turso and in the Durable Object: while its content is stored, and after
// the retention period, when its personal data has been deleted.
import { PAST_RETENTION_MS } from './database.ts';
import { mailHtml } from './html.ts';
import type { Outbox } from './outbox.ts';
import { NO_RATE_LIMITS, type Stack } from './stack.ts';
import type { Result } from './table.ts';

const MAILS = 500;
const MAILS_AT_ONCE = 20;

export async function size(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider();
  /** Returns the bytes per mail: with text only, with HTML, and after retention. */
  const measure = async (outbox: Outbox) => {
    const bytesPerSentMail = async ({ hasHtml }: { hasHtml: boolean }): Promise<number> => {
      const before = await outbox.bytes();
      const mails = provider.mails(MAILS, 'ordinary');
      if (hasHtml) for (const [seed, { content }] of mails.entries()) content.html = mailHtml(seed);
      for (let start = 0; start < MAILS; start += MAILS_AT_ONCE)
        await outbox.post(mails.slice(start, start + MAILS_AT_ONCE));
      const events = await provider.events(mails, outbox.webhook.secret);
      while (events.length > 0)
        await Promise.all(events.splice(0, MAILS_AT_ONCE).map((event) => outbox.postEvent(event)));
      await outbox.untilIdle();
      return ((await outbox.bytes()) - before) / MAILS;
    };
    // A tick is one run of the cron job. The first one makes the Durable Object create its schema.
    await outbox.tick();
    const emptyBytes = await outbox.bytes();
    const textMailBytes = await bytesPerSentMail({ hasHtml: false });
    const htmlMailBytes = await bytesPerSentMail({ hasHtml: true });
    await outbox.tick();
    // Advance the clock, so that the next tick prunes the mails of both rounds.
    await outbox.skip(PAST_RETENTION_MS);
    await outbox.tick();
    const prunedMailBytes = ((await outbox.bytes()) - emptyBytes) / (2 * MAILS);
    return { textMailBytes, htmlMailBytes, prunedMailBytes };
  };
  const turso = await measure(
    await stack.sealpost(provider, { databaseUrl: await stack.sqld(), variables: NO_RATE_LIMITS }),
  );
  const object = await measure(await stack.sealpost(provider, { isObject: true, variables: NO_RATE_LIMITS }));
  const toResult = (what: string, figure: keyof typeof turso): Result => ({
    what: `Storage for a mail ${what}`,
    unit: 'kB',
    sealpost: turso[figure] / 1_000,
    object: object[figure] / 1_000,
  });
  return [
    toResult('with 600 bytes of text', 'textMailBytes'),
    toResult('with 30 kB of HTML', 'htmlMailBytes'),
    toResult('after its retention', 'prunedMailBytes'),
  ];
}
