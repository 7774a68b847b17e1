// Serves `/_/mails`: the local inbox as JSON, with which an app's end-to-end tests read, await and delete mails.
// `/_/waiting` lists the mails that wait, and sends one at once.
import { setTimeout as delay } from 'node:timers/promises';
import { linksOf } from '../../testing/links.ts';
import { errorReply, json, type Reply } from '../pages/html.ts';
import { filesPath } from './files.ts';
import type { Inbox } from './index.ts';
import { addressOf, type Filter, type Mail, normalise, type Store } from './store.ts';
import type { Waiting, WaitingMail } from './waiting.ts';

const LIMIT_DEFAULT = 50;
const LIMIT_MAX = 1_000;
const WAIT_MS_MAX = 120_000;
/** How often the Worker is asked while a script waits for a mail to be scheduled. */
const POLL_MS = 200;

const FILTERS = ['to', 'subject', 'search', 'since'];
const LIST_PARAMETERS = ['before', 'limit', 'waitMs'];

class InvalidQuery extends Error {}

/** Handles `GET` and `DELETE`, either for the mail with this `id` or for the mails that match the query. */
export async function handleJson(inbox: Inbox, store: Store, method: string, url: URL, id?: string): Promise<Reply> {
  if (method !== 'GET' && method !== 'DELETE') return errorReply(405, 'use GET or DELETE');
  if (id !== undefined) {
    const mail = store.find(id);
    if (!mail) return errorReply(404, 'the inbox has no email with this id; GET /_/mails lists its emails');
    return json(method === 'GET' ? fullMail(store, url, mail) : { deleted: store.delete({ id }) });
  }
  try {
    if (method === 'DELETE') return json({ deleted: await inbox.delete(filterOf(url, FILTERS)) });
    const filter = filterOf(url, [...FILTERS, ...LIST_PARAMETERS]);
    const limit = integerParameter(url, 'limit', 1, LIMIT_MAX) ?? LIMIT_DEFAULT;
    const waitMs = integerParameter(url, 'waitMs', 0, WAIT_MS_MAX);
    // Long polling: wait until a mail matches. Without `waitMs`, the deadline has already passed.
    const deadline = waitMs ? AbortSignal.timeout(waitMs) : AbortSignal.abort();
    while (!deadline.aborted && store.list(filter, 1).length === 0) await inbox.untilChanged(deadline);
    return json(store.list(filter, limit).map((mail) => fullMail(store, url, mail)));
  } catch (error) {
    if (error instanceof InvalidQuery) return errorReply(400, error.message);
    throw error;
  }
}

/** Handles `GET /_/waiting` and `POST /_/waiting/{id}/send`. `path` has the segments after `waiting`. */
export async function handleWaiting(waiting: Waiting, method: string, url: URL, path: string[]): Promise<Reply> {
  const [id, ...action] = path;
  if (method === 'POST' && id && action.join('/') === 'send') {
    const { status, text } = await waiting.send(id);
    if (status === undefined) return errorReply(404, text);
    return status === 'sent' ? json({ id, status }) : json({ id, status, error: text }, 409);
  }
  if (method !== 'GET' || id) return errorReply(405, 'use GET /_/waiting, or POST /_/waiting/{id}/send');
  try {
    const filter = filterOf(url, ['to', 'subject', 'waitMs']);
    const deadline = Date.now() + (integerParameter(url, 'waitMs', 0, WAIT_MS_MAX) ?? 0);
    for (;;) {
      const mails = (await waiting.list()).filter((mail) => matches(mail, filter));
      if (mails.length > 0 || Date.now() >= deadline) return json(mails);
      await delay(POLL_MS);
    }
  } catch (error) {
    if (error instanceof InvalidQuery) return errorReply(400, error.message);
    throw error;
  }
}

function matches(mail: WaitingMail, { to, subject = '' }: Filter): boolean {
  const addresses = [...mail.to, ...mail.cc, ...mail.bcc].map((mailbox) => normalise(addressOf(mailbox)));
  const isToThem = !to || addresses.includes(normalise(addressOf(to)));
  return isToThem && normalise(mail.subject ?? '').includes(normalise(subject));
}

function fullMail(store: Store, { origin }: URL, mail: Mail) {
  const { snippet: _, attachments = [], ...head } = mail;
  const { html, text } = store.body(mail);
  return {
    ...head,
    url: `${origin}/inbox/${mail.id}`,
    html,
    text,
    links: linksOf(html ?? '', text ?? ''),
    attachments: attachments.map((file, index) => ({
      ...file,
      // An attachment that the app gave only as a `path` has no bytes here, so there is nothing to download.
      url: file.bytes === null ? null : origin + filesPath(mail) + index,
    })),
  };
}

/** Parses the query. A misspelt or empty parameter is refused, because ignoring it would match all mails. */
function filterOf({ searchParams }: URL, allowedNames: string[]): Filter {
  if ([...searchParams].some(([name, value]) => !allowedNames.includes(name) || !value.trim())) {
    throw new InvalidQuery(`the query takes ${allowedNames.join(', ')}, each with a value`);
  }
  const { to, subject, search, since, before } = Object.fromEntries(searchParams);
  const sinceMs = since ? parseSince(since) : undefined;
  // A bare address cannot contain a space, so a space is an unencoded plus, as in ada+one@example.com.
  return { to: to?.includes('<') ? to : to?.trim().replaceAll(' ', '+'), subject, search, sinceMs, before };
}

function parseSince(text: string): number {
  const ms = /^\d+$/.test(text) ? Number(text) : Date.parse(text);
  if (Number.isNaN(ms)) throw new InvalidQuery('since is a time such as 2027-01-08T09:30:00Z, or Unix milliseconds');
  return ms;
}

function integerParameter({ searchParams }: URL, name: string, least: number, most: number): number | undefined {
  if (!searchParams.has(name)) return undefined;
  const value = Number(searchParams.get(name));
  if (!Number.isInteger(value) || value < least || value > most)
    throw new InvalidQuery(`${name} is a whole number from ${least} to ${most}`);
  return value;
}
