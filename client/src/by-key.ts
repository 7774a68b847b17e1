// Finds and cancels a mail by its family and key, so that an app need not store its id.
import type { Canceled, Standing, Status } from './answers.js';
import type { Connection } from './connection.js';
import { type Problem, SealpostError } from './error.js';
import type { Options } from './exchange.js';
import type { MailKey } from './intent.js';
import { toJson } from './json.js';

/** As many keys as the Worker takes in one request. */
const KEYS_MAX = 200;

/**
 * A state of docs/states.md, or one of these for a mail that Sealpost has not recorded:
 *
 * - `in_outbox`: it waits in the app's table.
 * - `refused`: it is a refused row of that table.
 * - `absent`: neither that table nor Sealpost has it.
 * - `not_recorded`: a client says this in place of those three, because only the outbox can see the table.
 */
export type KeyStatus = Status | 'in_outbox' | 'refused' | 'absent' | 'not_recorded';

export interface KeyState extends Pick<Standing, 'id' | 'cause' | 'delivery' | 'recipients'> {
  status: KeyStatus;
}

export interface KeyCanceled {
  id: string | null;
  /** Whether there is such a mail, and it was stopped before it went out. Otherwise `status` says why not. */
  canceled: boolean;
  status: KeyStatus;
}

type OneOrMany = MailKey | readonly MailKey[];

/**
 * Lets the compiler infer `Asked`, and yet check the argument as `OneOrMany`. Checked as `Asked`, a misspelt `revision`
 * would pass, and with overloads each error would list them all.
 */
type Keys<Asked> = [Asked] extends [never] ? Asked : OneOrMany;

/** A state for one key, and a list for a list. An `any` counts as one key. */
type States<Asked> = Asked extends readonly unknown[] ? ([Asked] extends [MailKey] ? KeyState : KeyState[]) : KeyState;

/** A client. An outbox has only `statusByKey`. The functions of the same names call these members. */
export interface KeySource {
  statusByKey<Asked extends OneOrMany>(asked: Keys<Asked>, options?: Options): Promise<States<Asked>>;
  cancelByKey(mail: MailKey, options?: Options): Promise<KeyCanceled>;
}

type StatusSource = Pick<KeySource, 'statusByKey'>;

/**
 * The state of the newest mail with this family, key and revision. For a mail from an outbox, pass that outbox.
 *
 * For a list, it returns the states in the same order. A key in it that Sealpost refuses, as for an unknown family, has no
 * mail, and the reason as its `cause`.
 */
export async function statusByKey<Asked extends OneOrMany>(
  source: StatusSource,
  asked: Keys<Asked>,
  options?: Options,
): Promise<States<Asked>> {
  return source.statusByKey<Asked>(asked, options);
}

/**
 * Cancels the mail from `send` that has this family, key and revision. If it throws, as with `being_sent`, call it again
 * later. With an outbox, commit a row with `cancel: true` instead.
 */
export async function cancelByKey(client: KeySource, mail: MailKey, options?: Options): Promise<KeyCanceled> {
  if (typeof client?.cancelByKey === 'function') return client.cancelByKey(mail, options);
  throw new TypeError(
    "Sealpost: cancelByKey takes a client, and no outbox. To cancel an outbox's email, insert outboxRow({ family, idempotencyKey, cancel: true }) in your transaction: see Sealpost's docs/outbox.md.",
  );
}

/** What identifies a mail. A whole mail serves as its key too. */
interface Key {
  family: string;
  key?: unknown;
  idempotencyKey?: unknown;
  revision?: number | undefined;
}

export function keyJson({ family, key, idempotencyKey, revision }: Key): string {
  return toJson({ family, key, idempotencyKey, revision });
}

/** What Sealpost knows of one key of a list. */
export interface KeyAnswer {
  state?: Standing;
  refusal?: Problem;
  /** The family's key field, if it has just one. */
  keyField?: string;
  /** The last request to replace or cancel the key's mails. */
  lastChange?: { committedAt: number; seq: number; refused: boolean };
}

export async function lookUp({ post }: Connection, mails: readonly Key[], options?: Options): Promise<KeyAnswer[]> {
  const body = `{"keys":[${mails.map(keyJson).join(',')}]}`;
  const holds = { list: 'keys', length: mails.length };
  return (await post<{ keys: KeyAnswer[] }>('/v1/keys/status', holds, body, options)).keys;
}

/** `none` is the status of a key without a mail. */
export function stateOf({ state, refusal }: KeyAnswer, none: KeyStatus): KeyState {
  const { id = null, status, cause, delivery = null, recipients } = state ?? {};
  const own = { id, status: status ?? none, cause: cause ?? refusal?.errors?.[0]?.code ?? null, delivery };
  return recipients ? { ...own, recipients } : own;
}

/** Makes a `statusByKey`. `many` gets as many keys as fit into a request. */
export function oneOrMany(
  one: (mail: MailKey, options?: Options) => Promise<KeyState>,
  many: (mails: readonly MailKey[], options?: Options) => Promise<KeyState[]>,
): KeySource['statusByKey'] {
  async function either(asked: OneOrMany, options?: Options): Promise<KeyState | KeyState[]> {
    if (!Array.isArray(asked)) return one(asked as MailKey, options);
    const states: KeyState[] = [];
    for (let at = 0; at < asked.length; at += KEYS_MAX)
      states.push(...(await many(asked.slice(at, at + KEYS_MAX), options)));
    return states;
  }
  return either as KeySource['statusByKey'];
}

export function byKey(connection: Connection): KeySource {
  const { post } = connection;

  /** Unlike a list's, this request fails if its key is refused. */
  async function standingOf(mail: MailKey, options?: Options): Promise<Standing | undefined> {
    const holds = { list: 'intents' };
    return (await post<{ intents: Standing[] }>('/v1/keys/status', holds, keyJson(mail), options)).intents[0];
  }

  async function one(mail: MailKey, options?: Options): Promise<KeyState> {
    const state = await standingOf(mail, options);
    return stateOf(state ? { state } : {}, 'not_recorded');
  }

  async function many(mails: readonly MailKey[], options?: Options): Promise<KeyState[]> {
    return (await lookUp(connection, mails, options)).map((answer) => stateOf(answer, 'not_recorded'));
  }

  async function cancel(mail: MailKey, options?: Options): Promise<KeyCanceled> {
    const { id = null, status, merged } = (await standingOf(mail, options)) ?? {};
    // The mail of a merged request also stands for others.
    if (id === null || merged) return { id, canceled: false, status: status ?? 'not_recorded' };
    try {
      return await post<Canceled>(`/v1/intents/${id}/cancel`, { value: 'canceled' }, '{}', options);
    } catch (error) {
      if (!(error instanceof SealpostError && error.code === 'too_late')) throw error;
      return { id, canceled: false, status: (await one(mail, options)).status };
    }
  }

  return { statusByKey: oneOrMany(one, many), cancelByKey: cancel };
}
