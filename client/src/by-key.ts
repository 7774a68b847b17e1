// Finds and cancels a mail by its family and key, so that an app need not store its id.
import type { Canceled, Standing, Status } from './answers.js';
import type { Connection } from './connection.js';
import { SealpostError } from './error.js';
import type { Options } from './exchange.js';
import type { MailKey } from './intent.js';
import { toJson } from './json.js';

/**
 * A state of docs/states.md, or one of these for a mail that Sealpost has not recorded:
 *
 * - `in_outbox`: it waits in the app's table.
 * - `refused`: it is a refused row of that table.
 * - `absent`: neither that table nor Sealpost has it.
 * - `not_recorded`: a client says this in place of those three, because only the outbox can see the table.
 */
export type KeyStatus = Status | 'in_outbox' | 'refused' | 'absent' | 'not_recorded';

export interface KeyState extends Pick<Standing, 'id' | 'cause' | 'delivery'> {
  status: KeyStatus;
}

export interface KeyCanceled {
  id: string | null;
  /** Whether there is such a mail, and it was stopped before it went out. Otherwise `status` says why not. */
  canceled: boolean;
  status: KeyStatus;
}

/** The outbox in which a mail was stored, or else a client. The functions of the same names call these members. */
export interface KeySource {
  statusByKey(mail: MailKey, options?: Options): Promise<KeyState>;
  cancelByKey(mail: MailKey, options?: Options): Promise<KeyCanceled>;
}

/** The state of the mail with this family, key and revision. For a mail from an outbox, pass that outbox. */
export async function statusByKey(source: KeySource, mail: MailKey, options?: Options): Promise<KeyState> {
  return source.statusByKey(mail, options);
}

/**
 * Cancels the mail with this family, key and revision. For a mail from an outbox, pass that outbox. If it throws, as
 * with `being_sent`, call it again later.
 */
export async function cancelByKey(source: KeySource, mail: MailKey, options?: Options): Promise<KeyCanceled> {
  return source.cancelByKey(mail, options);
}

/** A whole mail serves as its key too. */
export function keyJson({ family, key, idempotencyKey, revision }: MailKey): string {
  return toJson({ family, key, idempotencyKey, revision });
}

export interface KeyLookUp {
  intents: Standing[];
  /** The family's key field, if it has just one. */
  keyField?: string;
}

export function lookUp({ post }: Connection, mail: MailKey, options?: Options): Promise<KeyLookUp> {
  return post<KeyLookUp>('/v1/keys/status', { list: 'intents' }, keyJson(mail), options);
}

export function stateIn({ intents }: KeyLookUp): KeyState {
  const { id = null, status, cause = null, delivery = null } = intents[0] ?? {};
  return { id, status: status ?? 'not_recorded', cause, delivery };
}

export function byKey(connection: Connection): KeySource {
  const { post } = connection;
  async function stateOf(mail: MailKey, options?: Options): Promise<KeyState> {
    return stateIn(await lookUp(connection, mail, options));
  }

  async function cancel(mail: MailKey, options?: Options): Promise<KeyCanceled> {
    const { id = null, status, merged } = (await lookUp(connection, mail, options)).intents[0] ?? {};
    // The mail of a merged request also stands for others.
    if (id === null || merged) return { id, canceled: false, status: status ?? 'not_recorded' };
    try {
      return await post<Canceled>(`/v1/intents/${id}/cancel`, { value: 'canceled' }, '{}', options);
    } catch (error) {
      if (!(error instanceof SealpostError && error.code === 'too_late')) throw error;
      return { id, canceled: false, status: (await stateOf(mail, options)).status };
    }
  }

  return { statusByKey: stateOf, cancelByKey: cancel };
}
