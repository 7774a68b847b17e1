// Reads and migrates a database at Turso directly from this machine, so that `deploy` can see whether it has mails
// before any Worker uses it.
import { networkAdvice } from '../lib/network.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import { migrate } from '../lib/stack.mjs';
import { readOthersFiles } from './deployed-file.ts';
import type { Environment } from './environment.ts';
import { readSettings, sharedDatabase } from './settings.ts';
import type { Deploying } from './steps.ts';
import { requestJson } from './worker.ts';

/** These are separate queries, because a database lacks some tables and columns until it is migrated. */
const STATE_QUERIES = {
  // This table holds the mails' idempotency keys.
  hasMails: 'SELECT 1 FROM intent_keys LIMIT 1',
  // `object` is a key in R2.
  hasFiles: 'SELECT 1 FROM attachments WHERE object IS NOT NULL LIMIT 1',
  // A database is closed to mail during a restore or a move, by raising `serves_from` above 1.
  isOpen: 'SELECT 1 FROM schema_migrations WHERE version = 1 AND serves_from = 1',
  createdAt: 'SELECT applied_at FROM schema_migrations WHERE version = 1',
  hasAppOutbox: "SELECT 1 FROM sqlite_schema WHERE name = 'sealpost_outbox'",
};

/**
 * Idempotency keys and addresses are stored as keyed hashes, which a Worker with other secrets would not recognise.
 * These queries read samples against which the secrets can be tested. They may scan a table, so they run only if the
 * Worker lacks one of those secrets (`lacksSecret`).
 */
const SECRET_QUERIES = {
  // The secrets that hashed the newest mail's key. `resend = 0` skips the mails that an operator sent again.
  keyIds:
    'SELECT group_concat(DISTINCT secret_id) FROM intent_keys WHERE outbox_id = (SELECT id FROM outbox WHERE resend = 0 ORDER BY seq DESC LIMIT 1)',
  // The newest recipient whose address can still be read from a mail's content (`letters`), with the stored hash.
  recipient: `SELECT json_object('hash', recipient_hash, 'address', lower(body ->> '$.to.email'))
   FROM outbox CROSS JOIN letters ON outbox_id = id WHERE iif(json_valid(body), body ->> '$.to.email', NULL) NOTNULL ORDER BY seq DESC LIMIT 1`,
};

export interface Turso {
  hasMails: boolean;
  /** Whether mails have files in R2. */
  hasFiles: boolean;
  /** False while it refuses mail during a restore or a change of database, or has no tables. */
  isOpen: boolean;
  /** The time of its first migration, which identifies it under any URL. A copy has the same value. */
  createdAt: string | undefined;
  /** Whether an app keeps its outbox there. */
  hasAppOutbox: boolean;
  /** The ids of the secrets in `KEY_SECRETS` with which its newest mail's idempotency key was hashed. */
  keyIds: string[] | undefined;
  /** A stored email address and its hash. The right `RECIPIENT_SECRET` reproduces the hash. */
  recipient: { address: string; hash: string } | undefined;
}

interface Result {
  error?: { message?: string };
  response?: { result?: { rows?: { value?: string }[][] } };
}

/** A missing table or column is as good as an empty result: it shows that the database has no such rows. */
const isConclusive = (result?: Result) =>
  result?.response?.result?.rows || /no such (table|column)/.test(result?.error?.message ?? '');

/** Runs statements over Turso's HTTP protocol. Each succeeds or fails on its own. */
export function execute(environment: Environment, token: string | undefined, statements: string[]) {
  const requests = [...statements.map((sql) => ({ type: 'execute', stmt: { sql } })), { type: 'close' }];
  return requestJson<{ results: Result[] }>(`${readSettings(environment).databaseUrl}/v2/pipeline`, token, {
    requests,
  });
}

/**
 * Returns one of:
 * - `{ turso }`, the database's state;
 * - `{ tursoFault }`, a message for the user, if the database cannot be read, belongs to another environment, or has
 *   an app's tables in the way;
 * - `{}`, if the project keeps its mails in a Durable Object instead.
 */
export async function readTurso(
  environment: Environment,
  token: string,
  lacksSecret = false,
): Promise<{ turso?: Turso; tursoFault?: string }> {
  if (environment.durableObjectBinding) return {};
  const queries = lacksSecret ? { ...STATE_QUERIES, ...SECRET_QUERIES } : STATE_QUERIES;
  const { status, body, error } = await execute(environment, token, Object.values(queries));
  if (networkAdvice(error))
    return { tursoFault: `Nothing was uploaded: the database cannot be reached (${error}). ${networkAdvice(error)}.` };
  // The results are in the order of the queries, and each has at most one value.
  const names = Object.keys(queries);
  const results = names.map((_, at) => body.results?.[at]);
  if (!results.every(isConclusive)) {
    const why = [400, 401, 403].includes(status)
      ? 'refuses the token'
      : `did not say whether it has emails (${error ?? status}); check DATABASE_URL`;
    return { tursoFault: `Nothing was uploaded: the database ${why}. ${newTokenAdvice(environment)}` };
  }
  const { hasMails, hasFiles, isOpen, createdAt, hasAppOutbox, keyIds, recipient } = Object.fromEntries(
    names.map((name, at) => [name, results[at]?.response?.result?.rows?.[0]?.[0]?.value]),
  );
  // Another environment may have this database, or a copy of it. Its deployments have then saved the same creation
  // time.
  const other =
    createdAt && readOthersFiles(environment).find(({ file }) => file.databaseCreatedAt === createdAt)?.owner;
  if (other) return { tursoFault: `${sharedDatabase(environment, other)}; a copy will not do. Nothing was uploaded.` };
  // A database with mails has had its migrations. If a new one needs a taken name, it stops before it writes.
  const takenNames = hasMails ? undefined : await findTakenNames(environment, token);
  if (takenNames) return { tursoFault: `Nothing was uploaded: ${takenNames}.\nThen ${environment.deployAgain}.` };
  const turso = {
    hasMails: Boolean(hasMails),
    hasFiles: Boolean(hasFiles),
    isOpen: Boolean(isOpen),
    createdAt,
    hasAppOutbox: Boolean(hasAppOutbox),
    keyIds: keyIds?.split(','),
    recipient: recipient && JSON.parse(recipient),
  };
  return { turso };
}

/** `migrate status` only reads. Its other failures, such as a missing migration, are left to the migration itself. */
async function findTakenNames(environment: Environment, token: string): Promise<string | undefined> {
  const said = await migrate(readSettings(environment).databaseUrl ?? '', token, 'status').catch(
    ({ message }: Error) => message,
  );
  return said.includes('Sealpost needs those names') ? said : undefined;
}

/** Migrates the database, and notes its `createdAt` for this machine's file. */
export async function migrateDatabase(deploying: Deploying): Promise<void> {
  const { environment, settings } = deploying;
  const { nextFile } = deploying.secrets;
  const token = nextFile.DATABASE_TOKEN ?? '';
  const output = await migrate(settings.databaseUrl ?? '', token).catch(({ message }: Error) => {
    throw new Failure(
      `${message}.\n${message.includes('DATABASE_TOKEN') ? newTokenAdvice(environment) : `Then ${environment.deployAgain}.`}`,
    );
  });
  // A new database gets every migration, so their names say nothing.
  sayPart('database', deploying.turso?.createdAt ? output : output.replace(/; applied .*/, ''));
  const { turso, tursoFault } = await readTurso(environment, token);
  if (tursoFault) throw new Failure(tursoFault);
  nextFile.databaseCreatedAt = turso?.createdAt;
}

function newTokenAdvice(environment: Environment): string {
  return `\`turso db tokens create ${environment.workerName}\` prints a new token. Then run:\n  ${withVariables({ DATABASE_TOKEN: '…' }, environment.deployCommand)}`;
}
