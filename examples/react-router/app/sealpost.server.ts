// The app's client of its outbox. This file runs on the server alone.
import { env } from 'cloudflare:workers';
import { type Options, SealpostError, createClient, createOutbox } from 'sealpost';
import { createFlows } from 'sealpost/flows';
import type { Mail } from './mails';

const sealpost = createClient({ fetcher: env.SEALPOST });

/** For the pages that keep no records of their own. */
export const flows = createFlows({ fetcher: env.SEALPOST });

/** For mails that are stored in one batch with the app's own rows. */
export const outbox = createOutbox({ db: env.DB, fetcher: env.SEALPOST });

/** How long a page waits for what it can do without. */
const GLANCE = { tries: 2, tryMs: 2_000, callMs: 3_000 };

/** For questions whose answer a page can do without: they end soon, and when the visitor leaves. */
export function glance({ signal }: Request): Options {
  return { signal, limits: GLANCE };
}

/** What a page asks for to show it; nothing where the outbox does not answer, so that the rest of the page stands. */
export async function orNothing<Answer>(question: Promise<Answer>): Promise<Answer | undefined> {
  try {
    return await question;
  } catch (error) {
    if (!(error instanceof SealpostError)) throw error;
    console.error(`the outbox did not answer: ${error.code}`);
    return undefined;
  }
}

/** Where mails stand, and since when. What is no mail yet is left out. */
export async function standings(ids: string[], options: Options): Promise<(Mail & { updatedAt: string })[]> {
  const found = ids.length > 0 ? await sealpost.status(ids, options) : [];
  return found.flatMap(({ id, status, delivery, updatedAt }) => (id && status ? [{ id, status, delivery, updatedAt }] : []));
}
