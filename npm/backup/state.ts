// The Worker's report on its database (`POST /v1/backup/state`), from which `deploy`, `check`, `backup` and `restore`
// decide what is safe.
//
// A *closed* database accepts no mail. A *move* takes the mails to another database in a backup, whose id the new
// version of the Worker gets in `AWAITED_BACKUP`. src/api/backup/phase.rs explains moves.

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
  | 'moved'; // A later version of the Worker uses another database.

/** Hashes of `KEY_SECRETS` and `RECIPIENT_SECRET`, by which secrets are compared without revealing them. */
export interface SecretHashes {
  keySecrets: string[];
  recipientSecret: string;
}

/** Where the database stands in a move or restore. */
interface Progress {
  phase: Phase;
  holdsData: boolean;
  /**
   * Set if the database `to` has replaced this one. `epoch` and `awaited` are the `DATABASE_EPOCH` and `AWAITED_BACKUP`
   * of the Worker version that uses it.
   */
  move: { to: string; epoch: number; awaited: string | null } | null;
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

/** The whole report, from a Worker of this release; see version.ts. */
export interface State extends Progress, SecretHashes {
  /** Whether mails have attachments in R2. */
  holdsFiles: boolean;
  /** The `DEPLOYMENT_ID` of the version that responded. */
  deployment: string | null;
  /** The time of the database's first migration. It identifies the database: only a copy has the same time. */
  createdAt: string;
  /** When the last backup was saved, in Unix ms. */
  lastBackupAt: number | null;
  /** Whether `DELETE_AFTER_DAYS` is set, for which a restore indexes the idempotency keys. */
  deletesOldMails: boolean;
  dayRows: DayRows | null;
  /** How far an interrupted restore has come; see position.ts. */
  restorePosition: string | null;
  /** The hash of the Worker's `APP_WEBHOOK_SECRETS`. */
  appWebhookSha256: string | null;
  /** Whether the Worker has an R2 bucket for attachments. */
  hasFileStore: boolean;
  /** Each table's name and comma-separated key columns. A table comes after the tables that it refers to. */
  tables: [string, string][];
  /** The SQL script that leads to each version of the schema. */
  migrations: string[];
  /** The lowest schema version that a release needs in order to use the database. */
  servesFrom: number;
}

export const schemaVersionOf = ({ migrations }: Pick<State, 'migrations'>): number => migrations.length - 1;

/** Whether the Worker refuses mail, because the database is closed or a backup is awaited. */
export const isClosed = ({ phase }: Pick<State, 'phase'>): boolean => phase !== 'empty' && phase !== 'in_use';

/** Whether the database is closed, and may not be reopened as it is. */
export const needsRestore = (state: State): boolean => isClosed(state) && state.phase !== 'closed';

export const losslessBackupId = (state: State) => state.expects;

/** Whether the database awaits the backup of a move, is partly restored, or was lost. */
export const isIncomplete = (state: State) =>
  state.awaits || state.phase === 'restoring' || state.expects?.startsWith(ANY_BACKUP);
