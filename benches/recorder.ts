// A proxy between a Worker and sqld, Turso's open-source server. It records each request with the rows that it read and
// wrote, so that benchmarks can analyse and replay the requests.
import { bodyOf, serve } from '../npm/local/serve.ts';

export interface Statement {
  /** The statement as it was sent, with its arguments. */
  stmt: { sql: string };
  written: number;
  read: number;
  ms: number;
}

export interface RecordedRequest {
  body: string;
  /** The statements that ran. Skipped steps of a batch are left out. */
  statements: Statement[];
}

export interface Recorder {
  url: string;
  /** The requests in the order in which they ran. The proxy forwards one at a time. */
  requests: RecordedRequest[];
  stop(): Promise<void>;
}

type Counts = { rows_written: number; rows_read: number; query_duration_ms: number } | null | undefined;
type Request = { stmt?: Statement['stmt']; batch?: { steps: { stmt: Statement['stmt'] }[] } };
type Result = {
  error?: { message: string };
  response?: { result?: NonNullable<Counts> & { step_results?: Counts[] } };
};

export async function startRecorder(sqldUrl: string): Promise<Recorder> {
  const requests: RecordedRequest[] = [];
  let previousRequest: Promise<unknown> = Promise.resolve();
  const { url, close } = await serve('127.0.0.1:0', async (request, response) => {
    const body = (await bodyOf(request)).toString();
    const forwarded = previousRequest.then(() => pipeline(sqldUrl, body));
    previousRequest = forwarded.catch(() => {});
    const responseBody = await forwarded;
    requests.push({ body, statements: statementsOf(body, responseBody) });
    response.writeHead(200, { 'content-type': 'application/json' }).end(responseBody);
  });
  return { url, requests, stop: close };
}

/** Sends one request of Turso's protocol, and returns the response's body. */
export async function pipeline(sqldUrl: string, body: string): Promise<string> {
  const response = await fetch(`${sqldUrl}/v3/pipeline`, { method: 'POST', body });
  if (!response.ok) throw new Error(`sqld responded with ${response.status}: ${await response.text()}`);
  return response.text();
}

/** Pairs each statement in a request's body with its counts in the response. A request holds statements or batches. */
export function statementsOf(body: string, responseBody: string): Statement[] {
  const { results } = JSON.parse(responseBody) as { results: Result[] };
  const { requests } = JSON.parse(body) as { requests: Request[] };
  return requests.flatMap(({ stmt, batch }, index) => {
    const { error, response } = results[index] ?? {};
    if (error) throw new Error(`sqld refused a statement: ${error.message}`);
    const steps = batch?.steps ?? (stmt ? [{ stmt }] : []);
    const countsByStep = response?.result?.step_results ?? [response?.result];
    return steps.flatMap((step, stepIndex) => {
      const counts = countsByStep[stepIndex];
      if (!counts) return [];
      return [{ stmt: step.stmt, written: counts.rows_written, read: counts.rows_read, ms: counts.query_duration_ms }];
    });
  });
}
