// The local inbox, in which a developer reads the mails that Sealpost has sent. It collects them from the provider
// model, the server that imitates a mail provider, and serves them as pages and as JSON.
import { EventEmitter, once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { Failure } from '../../lib/say.mjs';
import { readSettings } from '../../lib/settings.mjs';
import { errorReply, pluralise, type Reply, withQuery } from '../pages/html.ts';
import type { Page } from '../pages/shell.ts';
import { frameReply } from '../pages/viewer.ts';
import { handleJson, handleWaiting } from './api.ts';
import { fileReply, filesPath, withImages } from './files.ts';
import { Limits } from './limits.ts';
import { inboxPage } from './page.ts';
import { Refusals } from './refusals.ts';
import { type Change, type Filter, Store } from './store.ts';
import { Waiting } from './waiting.ts';

/** How often to poll for mails and events that arise between two responses of the provider model. */
const COLLECT_MS = 250;

/** The part of the provider model that the inbox uses. */
export interface Model {
  /** Removes and returns the next new mail or event. */
  takeChange(): Change | undefined;
  get(path: string): Promise<unknown>;
}

export class Inbox {
  readonly #model: Model;
  readonly #store: Store;
  /** Reports and resets `max_per_recipient`, the Worker's limit on the mails that one address gets. */
  readonly #limits: Limits | undefined;
  readonly #refusals: Refusals | undefined;
  readonly #waiting: Waiting;
  readonly #changes = new EventEmitter().setMaxListeners(0);
  readonly #timer = setInterval(() => this.keepUp(), COLLECT_MS).unref();
  /** An in-memory inbox collects nothing before its first request, so that it does not slow tests and benchmarks. */
  #isUsed: boolean;

  /** Without a database `file`, the inbox is in memory. `project` is the Sealpost project's folder. */
  constructor(model: Model, file?: string, project?: string) {
    if (file && project) {
      this.#limits = new Limits(dirname(file), project);
      this.#refusals = new Refusals(dirname(file));
      // Errors are ignored, because the stack's cron ticker already reports a Worker that does not respond.
      setInterval(() => this.#refusals?.refresh().catch(() => {}), readSettings().tickMs).unref();
    }
    this.#waiting = new Waiting(file && dirname(file));
    this.#model = model;
    this.#isUsed = file !== undefined;
    try {
      if (file) mkdirSync(dirname(file), { recursive: true });
      this.#store = new Store(file);
    } catch (error) {
      throw new Failure(
        `The inbox cannot open ${file} (${(error as Error).message}): delete it to start with an empty inbox.`,
      );
    }
  }

  /** Stores new mails and events. Errors are only logged, so that the provider model works even on a full disk. */
  keepUp(): void {
    if (!this.#isUsed) return;
    try {
      if (this.#store.collect(() => this.#model.takeChange())) this.#changes.emit('change');
    } catch (error) {
      console.error(`error: the inbox could not store an email: ${(error as Error).message}`);
    }
  }

  /**
   * Deletes mails, and returns their number. Deleting all mails, or all mails to one address, also resets the matching
   * counters of `max_per_recipient`. Deleting all mails also removes the notices about refused ones.
   */
  async delete(filter: Filter): Promise<number> {
    const { to, ...otherFilters } = filter;
    if (Object.values(otherFilters).every((value) => value === undefined)) {
      await this.#limits?.reset(to);
      if (to === undefined) this.#refusals?.dismiss();
    }
    return this.#store.delete(filter);
  }

  close(): void {
    clearInterval(this.#timer);
    this.keepUp();
    this.#store.close();
  }

  /** Handles a request for `/`, or below `/inbox`, `/_/mails` or `/_/waiting`. */
  async handle(method: string, url: URL): Promise<Reply | Page> {
    this.#isUsed = true;
    this.keepUp();
    const [, section, id, ...rest] = url.pathname.split('/');
    const subpath = rest.join('/');
    if (section === '_' && id === 'waiting') return handleWaiting(this.#waiting, method, url, rest);
    if (section === '_') return handleJson(this, this.#store, method, url, rest.length > 0 ? subpath : undefined);
    // /inbox/{id}/send sends a mail that waits. The page then shows it as the newest, or says why it has not left.
    if (method === 'POST' && id && subpath === 'send') {
      await this.#waiting.send(id);
      return redirect(withQuery(url, { before: undefined }, '/'));
    }
    // /inbox/{id}/delete deletes one mail.
    if (method === 'POST' && subpath === 'delete') {
      await this.delete({ id });
      return redirect(withQuery(url, {}, '/'));
    }
    // /inbox/delete deletes all mails that match the search.
    if (method === 'POST' && id === 'delete' && !subpath) {
      await this.delete({ search: url.searchParams.get('search')?.trim() || undefined });
      return redirect(withQuery(url, { search: undefined }, '/'));
    }
    if (method !== 'GET') return errorReply(405, 'use GET');
    if (subpath) return this.#mailPart(url, subpath, id);
    const notices = {
      notes: await this.#notes(),
      stopped: this.#limits?.notes ?? [],
      refused: this.#refusals?.notes ?? [],
      waiting: await this.#waiting.view(),
    };
    return inboxPage(this.#store, url, notices, id || undefined);
  }

  /** Resolves when the inbox has changed, or when the signal is aborted. */
  untilChanged(signal: AbortSignal): Promise<unknown> {
    return once(this.#changes, 'change', { signal }).catch(() => {});
  }

  /** Serves /inbox/{id}/html and /inbox/{id}/files/{index}. */
  #mailPart(url: URL, subpath: string, id = ''): Reply {
    const store = this.#store;
    const mail = store.find(id);
    const body = mail && subpath === 'html' && store.body(mail).html;
    // The HTML may load the mail's own images (`sources`), and remote ones only if `?pictures=` equals `key`.
    if (body)
      return frameReply(url, withImages(mail, body).html, { key: mail.id, sources: url.origin + filesPath(mail) });
    const index = Number(/^files\/(\d+)$/.exec(subpath)?.[1]);
    const file = mail?.attachments?.[index];
    const content = file && store.file(mail, index);
    return content
      ? fileReply(file, content, url.searchParams.has('download'))
      : errorReply(404, 'the inbox has no such email, or the email no such part');
  }

  /** Returns notices about injected faults and undelivered events, which explain why something may be missing. */
  async #notes(): Promise<string[]> {
    const { rules } = (await this.#model.get('/_/faults')) as { rules: { count: number; hits: number }[] };
    const { news: events } = (await this.#model.get('/_/state')) as { news: { givenUp: number } };
    // A rule fails `count` requests, or all if that is negative, and has failed `hits` so far.
    const active = rules.filter(({ count, hits }) => count < 0 || hits < count).length;
    const notes = [];
    if (active > 0)
      notes.push(
        `${pluralise(active, 'fault rule')} ${active === 1 ? 'is' : 'are'} active: some requests will fail on purpose.`,
      );
    if (events.givenUp > 0)
      notes.push(
        `The provider gave up on ${pluralise(events.givenUp, 'event')}: the receiver of the webhook did not respond with 2xx.`,
      );
    return notes;
  }
}

const redirect = (location: string): Reply => ({ status: 303, headers: { location }, body: '' });
