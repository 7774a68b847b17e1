// The inbox's access to the running `sealpost dev` (the "stack"): to the operators' API, and to the Worker's database.
import { OBJECT_PATH } from '../../lib/binding.mjs';
import { exchange } from '../../lib/http.mjs';
import { readRecord } from '../../lib/record.mjs';
import { loadSecrets } from '../../lib/secrets.mjs';

const TIMEOUT_MS = 15_000;

/** The stack's addresses and token, from the dev.json that it writes into `home`. */
export interface Stack {
  home: string;
  workerUrl: string;
  databaseUrl?: string;
  inboxUrl: string;
  operatorToken: string;
}

/** Returns the stack that started this process. The inbox runs in the process of the stack's fake mail provider. */
export function runningStack(home: string): Stack | undefined {
  const record = readRecord(home);
  return record?.pids?.provider === process.pid ? { ...record, home } : undefined;
}

/** Calls the operators' API, by POST if there is a `body`. Returns the response's JSON, also that of a refusal. */
export function operate({ workerUrl, operatorToken }: Stack, path: string, body?: object) {
  return call(workerUrl + path, operatorToken, body);
}

/**
 * Runs one statement. The Durable Object requires the steps BEGIN, statement, COMMIT, and a ROLLBACK for failures.
 * Turso accepts them too.
 */
export async function runSql(stack: Stack, sql: string, ...texts: string[]): Promise<unknown[][]> {
  const statements = [
    { sql: 'BEGIN IMMEDIATE' },
    { sql, args: texts.map((value) => ({ type: 'text', value })) },
    { sql: 'COMMIT' },
    { sql: 'ROLLBACK' },
  ];
  const requests = [{ type: 'batch', batch: { steps: statements.map((stmt) => ({ stmt })) } }, { type: 'close' }];
  const { results } = await call(
    stack.databaseUrl ? `${stack.databaseUrl}/v3/pipeline` : stack.workerUrl + OBJECT_PATH,
    loadSecrets(stack.home).databaseToken,
    { requests },
  );
  // Step 0 is BEGIN, and step 1 the statement.
  const rows: { value: unknown }[][] | undefined = results?.[0].response?.result.step_results[1]?.rows;
  if (!rows) throw new Error('the database refused');
  return rows.map((row) => row.map(({ value }) => value));
}

async function call(url: string, token: string, body?: object) {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const request = { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body), timeoutMs: TIMEOUT_MS };
  return JSON.parse((await exchange(url, request)).text);
}
