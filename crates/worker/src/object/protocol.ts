// The contract between the Worker and the Durable Object that holds the database.
//
// For some minutes after a deployment, the two can run different releases. So a change here must leave the other side
// unable to misread an argument or a member, and able to record the outcome of a call to a provider that is under way.
// tests/object/versions.test.mjs checks both directions.

export interface Database {
  /**
   * Runs one transaction or migration.
   * @param body A request in Turso's protocol. Send bytes: a string can count twice towards the size limit of RPC.
   * @param version The schema version that the request needs. Migrations pass 0.
   * @param need What the transaction asks of the day's rows, if it can wait.
   * @param limitBytes `DATABASE_LIMIT_MB`, in bytes.
   * @param wasRefused Whether Cloudflare refused the caller's last commit because the database is too large.
   * @param freeBytesMin The free space that the transaction must leave, which follows from its `TransactionKind`
   * in src/ports/database.rs.
   */
  run(
    body: string | Uint8Array,
    version: number,
    need?: RowNeed,
    limitBytes?: number,
    wasRefused?: boolean,
    freeBytesMin?: number,
  ): Promise<ObjectResponse>;

  /**
   * Does small work in the Worker's place, or declines it before anything has run.
   * @param stamp A hash of the Worker's code and settings. The object does the work only if its own is the same.
   */
  perform(stamp: string, work: Work): Promise<Performed>;
}

/** The limits of small work: its mails or messages, and the size of a request or a mail. */
export const SMALL_MAILS_MAX = 10;
export const SMALL_BYTES_MAX = 128 * 1024;
/** On the free plan, files add to that size: 300 KiB, in base64. */
export const WITH_FILES_BYTES_MAX = SMALL_BYTES_MAX + 400 * 1024;

export type Work = RequestWork | BatchWork | { kind: 'tick' };

export interface RequestWork {
  kind: 'request';
  method: string;
  url: string;
  headers: [string, string][];
  body: Uint8Array<ArrayBuffer>;
  /** The name in the `props` of the service binding that the request came through. */
  app: string | undefined;
  /** Whether it submits mails. */
  isSend: boolean;
  /** Undefined if the body is too long for the Worker to parse. The object then decides whether it is small. */
  need: Need | undefined;
  ids?: IdSource;
  visit?: Visit;
}

/** The ration that a request for `/health` or an unsubscribe link draws on: see visits.ts. */
export type Visit = 'health' | 'resubscription' | 'unlimited';

/** Such work is never left to the Worker because the object is busy. */
export function isRationed(work: Work): work is RequestWork & { visit: 'health' | 'resubscription' } {
  return work.kind === 'request' && work.visit !== undefined && work.visit !== 'unlimited';
}

/** What the ids of a request's new mails are derived from. */
export interface IdSource {
  idSeed: Uint8Array;
  idTime: number;
}

export interface BatchWork {
  kind: 'batch';
  queue: string;
  messages: Message[];
}

interface Message {
  body: unknown;
  attempts: number;
}

type Retry = { delaySeconds?: number };
export type Decision = 'ack' | Retry;

/** A batch as the platform delivers it. */
export interface Batch {
  queue: string;
  messages: (Message & { ack(): void; retry(options?: Retry): void })[];
}

/** How many connections some work may keep open, and from whose share. */
export interface Need {
  isUrgent: boolean;
  connections: number;
  /** Whether it is a lone mail through Resend's API, which does not say what is urgent. */
  mayBeCode?: boolean;
}

export interface PlainResponse {
  status: number;
  headers: [string, string][];
  body: ArrayBuffer;
}

export interface Performed {
  declined?: 'other_deployment' | 'schema_behind' | 'slow_app' | 'large' | 'busy';
  /** The result of a request. */
  response?: PlainResponse;
  /** The result of a batch, in the order of its messages. */
  decisions?: Decision[];
  /** The result of a tick: whether the apps' events need a run in the Worker. */
  leavesEvents?: boolean;
}

export interface ObjectResponse extends SpaceReport {
  /** The response in Turso's protocol. Undefined if the schema is too old, in which case nothing has run. */
  body: Uint8Array | undefined;
  /** Only on the free plan. */
  dayRows?: DayRows | undefined;
}

/** This and the next two are described in src/mail/row_budget.rs. A rank is its position in `Rank`. */
export interface RowCount {
  written: number;
  read: number;
}

export interface RowNeed extends RowCount {
  rank: number;
  mails: number;
  dueAt: number;
}

export interface DayRows {
  used: RowCount;
  isLow: boolean;
  bulkMails: number;
  spare: RowCount[];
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
