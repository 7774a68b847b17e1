// The database of a deployment: brought up to date, and asked whose it is.
import { exchange } from '../lib/http.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { migrate } from '../lib/stack.mjs';
import type { Environment } from './environment.ts';
import { type Kept, readKept } from './secrets.ts';
import { sharedDatabase } from './settings.ts';

/** How long the database may take to answer a question. */
const ANSWER_MS = 15_000;

const QUESTION = `SELECT EXISTS (SELECT 1 FROM intent_keys), EXISTS (SELECT 1 FROM attachments WHERE object IS NOT NULL), applied_at, serves_from = 1
  FROM schema_migrations WHERE version = 1`;

export interface Found {
  hasMails: boolean;
  /** Whether mails have files in R2. */
  hasFiles: boolean;
  isOpen: boolean;
  /** Whether it is the database of the last deployment from here, under whatever address, or a copy of that. */
  isKnown: boolean;
}

/** Migrates a database at Turso, notes in `kept` which one it is, and says what it has. */
export async function prepareDatabase(environment: Environment, url: string, kept: Kept): Promise<Found> {
  try {
    sayPart('database', await migrate(url, kept.DATABASE_TOKEN));
  } catch (error) {
    const deploy = environment.command('deploy');
    const { message } = error as Error;
    const next = message.includes('DATABASE_TOKEN')
      ? `\`turso db tokens create ${environment.config.name}\` prints a new one. Then run:\n  DATABASE_TOKEN=… ${deploy}`
      : `Then run \`${deploy}\` again.`;
    throw new Failure(`${message}.\nNothing was uploaded. ${next}`);
  }
  const [hasMails, hasFiles, createdAt, isOpen] = await ask(url, kept.DATABASE_TOKEN);
  // The moment of the first migration names a database under any address. A copy has it too, and with it the other's waiting mails.
  const other = environment.others().find((each) => readKept(each).databaseCreatedAt === createdAt);
  if (other) throw new Failure(`${sharedDatabase(environment, other)}; a copy will not do. Nothing was uploaded.`);
  const isKnown = kept.databaseCreatedAt === createdAt;
  kept.databaseCreatedAt = createdAt;
  return { hasMails: hasMails === '1', hasFiles: hasFiles === '1', isOpen: isOpen === '1', isKnown };
}

async function ask(url: string, token: string | undefined): Promise<string[]> {
  const body = JSON.stringify({ requests: [{ type: 'execute', stmt: { sql: QUESTION } }, { type: 'close' }] });
  const request = { method: 'POST', headers: { authorization: `Bearer ${token}` }, body, timeoutMs: ANSWER_MS };
  try {
    const { text } = (await exchange(`${url}/v2/pipeline`, request)) as { text: string };
    const row: { value: unknown }[] = JSON.parse(text).results[0].response.result.rows[0];
    return row.map(({ value }) => String(value));
  } catch {
    throw new Failure('The database did not say whether it has mails. Nothing was uploaded; run the command again.');
  }
}
