// The contract between the Worker and the Durable Object that holds the database.
//
// For some minutes after a deployment or a rollback, the two can run different releases. So arguments and members may
// be added here, but never renamed, reordered or removed.

export interface Database {
  /**
   * Runs one transaction or migration.
   * @param body A request in Turso's protocol. Send bytes: a string can count twice towards the size limit of RPC.
   * @param version The schema version that the request needs. Migrations pass 0.
   * @param limitBytes `DATABASE_LIMIT_MB`, in bytes.
   * @param wasRefused Whether Cloudflare refused the caller's last commit because the database is too large.
   * @param freeBytesMin The free space that the transaction must leave, which follows from its `TransactionKind`
   * in src/ports/database.rs. Workers up to 0.5.0 do not send it.
   */
  run(
    body: string | Uint8Array,
    version: number,
    offer?: Offer,
    limitBytes?: number,
    wasRefused?: boolean,
    freeBytesMin?: number,
  ): Promise<ObjectResponse>;
}

/** Invites the object to send a mail that the transaction records, which saves the Worker's round trips. */
export interface Offer {
  id: string;
  isUrgent: boolean;
  /** A hash of the Worker's code and settings. The object declines the offer if its own hash differs. */
  stamp: string;
}

export interface ObjectResponse extends SpaceReport {
  /** The response in Turso's protocol. Undefined if the schema is too old, in which case nothing has run. */
  body: Uint8Array | undefined;
  /** Whether the object sends the offered mail. If not, the Worker does. */
  hasTaken: boolean;
}

export interface SpaceReport {
  /** The size of the database, without free pages. */
  bytes: number;
  limitBytes: number;
  /** Whether new mails are refused, at least bulk mails. */
  isFull: boolean;
  /** Whether space is so short that the Worker should prune finished mails before their retention ends. */
  isShort: boolean;
  /** The estimated days until the database is full, or Infinity if it does not grow. */
  daysLeft: number;
}

/** The parameter for a JSON text that may exceed the 2 MB of a row. The object stores such a text in parts. */
export const LONG_TEXT = 'long_text';

/**
 * The parameter for a JSON list whose items have a mail's content as `text`. If a statement binds both this and
 * `LONG_TEXT`, the object compresses the contents in both. `CONTENT_PARAMETERS` in src/db/lists.rs is the Rust side.
 */
export const CONTENT_LIST = 'letters';

/** The result column for the first characters of a body. Parts that are stored separately are not put back into it. */
export const BODY_START = 'body_start';
