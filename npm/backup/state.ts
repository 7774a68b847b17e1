// The Worker's report on its database (`POST /v1/backup/state`), from which `deploy`, `check`, `backup` and `restore`
// decide what is safe.
//
// A *closed* database accepts no mail. A *move* takes the mails to another database in a backup, whose id the new
// version of the Worker gets in `AWAITED_BACKUP`. src/api/backup/phase.rs explains moves.
import type { Rows } from './worker.ts';

/**
 * If the old database was lost, no final backup of it exists. `AWAITED_BACKUP` then has this prefix, which means that
 * any backup will do.
 */
export const ANY_BACKUP = 'any_';

/** The phases of a move or restore, as src/api/backup/phase.rs decides them. Only the first two accept mail. */
export type Phase =
  | 'empty'
  | 'in_use'
  | 'closed' // Up to date, so it may be reopened as it is.
  | 'restoring'
  | 'awaits_move' // Needs the backup that closed the old database.
  | 'needs_backup' // Lost or outdated, so any backup may be restored.
  | 'conflict' // The Worker waits for a backup, but the database has mails of its own.
  | 'moved' // A later version of the Worker uses another database.
  | 'unknown'; // Never sent: the Worker did not respond, or is too old to report why it is closed.

/** Hashes of `KEY_SECRETS` and `RECIPIENT_SECRET`, by which secrets are compared without revealing them. */
export interface SecretHashes {
  keySecrets: string[];
  recipientSecret: string;
}

/**
 * Where the database stands in a move or restore. `phaseOf` sums these members up. Their names are those of the JSON,
 * and a Worker of an earlier release may lack the optional ones.
 */
interface Progress {
  phase?: Phase;
  holdsData: boolean;
  /** Whether the Worker refuses mail, because the database is closed or a backup is awaited. */
  isClosed: boolean;
  /** Whether the database itself is open and holds data, even if the Worker waits for a backup. */
  isInUse?: boolean;
  /** Whether a restore has begun and not finished. */
  isLoading?: boolean;
  /** Whether a closed database lacks nothing, and so may be reopened without a restore. */
  mayReopen?: boolean;
  /**
   * Set if the database `to` has replaced this one. `epoch` and `awaited` are the `DATABASE_EPOCH` and `AWAITED_BACKUP`
   * of the Worker version that uses it. Null without a move, and undefined before release 0.5.0.
   */
  move?: { to: string; epoch: number; awaited: string | null } | null;
  /** The id of the backup that must be restored into this database to finish a move to it. */
  awaits: string | null;
  /**
   * The id of the only backup whose restore loses nothing: the one in `awaits`, or else the one that was taken when
   * this database was closed. It is `any_…` if the database was lost.
   */
  expects: string | null;
}

/** Rows as Cloudflare counts them, which includes the entries of indexes. */
export type RowCount = { written: number; read: number };

/** Today's budget of a Durable Object on the free plan. */
export interface DayRows {
  used: RowCount;
  /** What a large job may take beside the mail that is still expected. */
  spare: RowCount;
  /** The Worker stops a restore once the day has used this much. */
  restoreCeiling: RowCount;
}

/** The whole report. Here too, a Worker of an earlier release may lack the optional members. */
export interface State extends Progress, SecretHashes {
  /** Whether mails have attachments in R2. */
  holdsFiles: boolean;
  /** The `DEPLOYMENT_ID` of the version that responded. */
  deployment?: string | null;
  /** The time of the database's first migration. It identifies the database: only a copy has the same time. */
  createdAt?: string;
  /** When the last backup was saved, in Unix ms. */
  lastBackupAt?: number | null;
  /** Whether `DELETE_AFTER_DAYS` is set, for which a restore indexes the idempotency keys. */
  deletesOldMails?: boolean;
  dayRows?: DayRows | null;
  /** How far an interrupted restore has come; see position.ts. */
  restorePosition?: string | null;
  /** Whether a restore keeps the present suppressions, and the Worker can list what else it would undo. */
  keepsSuppressions?: true;
  /** The hash of the Worker's `APP_WEBHOOK_SECRETS`. */
  appWebhookSha256?: string | null;
  /** Whether the Worker has an R2 bucket for attachments. */
  hasFileStore: boolean;
  /** Each table's name and comma-separated key columns. A table comes after the tables that it refers to. */
  tables: [string, string][];
  /** The SQL script that leads to each version of the schema. */
  migrations: string[];
  /** The lowest schema version that a release needs in order to use the database. */
  servesFrom?: number;
  /** Set if the database has had more than `migrations`, as after a rollback. */
  newerSchema?: NewerSchema | null;
}

export interface NewerSchema {
  version: number;
  /** The rows of `sqlite_schema`, tables first. */
  definitions: Rows<[type: string, name: string, sql: string]>;
  /** The rows of `schema_migrations`. */
  history: Rows;
}

export const schemaVersionOf = (state: State): number => state.newerSchema?.version ?? state.migrations.length - 1;

/** Workers up to release 0.5.0 send no `phase`, so for them it is derived from the other members. */
export function phaseOf(state: Partial<State> = {}): Phase {
  if (state.phase) return state.phase;
  if (state.move) return 'moved';
  if (state.isClosed === false) return state.holdsData ? 'in_use' : 'empty';
  // The Worker refuses mail. If its database is open and has data all the same, the Worker is waiting for a backup.
  if (state.isInUse) return 'conflict';
  if (state.isLoading) return 'restoring';
  if (state.mayReopen) return 'closed';
  if (state.awaits) return 'awaits_move';
  // Release 0.5.0 sends `move: null`. If `move` is absent, the Worker is older or did not respond.
  return state.move === null ? 'needs_backup' : 'unknown';
}

/** Whether the Worker is new enough (0.5.0) to say if its database has been replaced. */
export const reportsMoves = (state: State) => state.move !== undefined;

/** Whether a closed database is known to lack mails. A Worker of an earlier release does not say. */
export const needsRestore = (state: State) => state.mayReopen === false;

export const losslessBackupId = (state: State) => state.expects;

/** Whether the database awaits the backup of a move, is partly restored, or was lost. */
export const isIncomplete = (state: State) => state.awaits || state.isLoading || state.expects?.startsWith(ANY_BACKUP);
