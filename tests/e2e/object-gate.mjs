// A proxy that lets tests inject faults into the Durable Object's transactions, and count them, by reusing the
// development database's server. The test object in front.mjs sends each request here. Unless a fault stops the
// request, it is sent back to the object's real engine through `/__test/transact`.
import { startDatabase } from '../../npm/local/database.ts';
import { request } from './control.mjs';

const BUSY = { code: 'SQLITE_BUSY', message: '' };
/** The test object turns this response into a connection error. */
const LOST = { isLost: true };

/** Starts the proxy for the Durable Object of the Worker at `workerUrl`. */
export async function startGate(workerUrl) {
  /**
   * Handles one request in Hrana, libSQL's HTTP protocol. Later entries of `requests` only close the connection, and
   * are ignored. `version` is the schema version that the caller needs, and `isBusy` injects an `SQLITE_BUSY` error.
   */
  async function pipeline({ requests: [first], version = 0 }, isBusy) {
    const steps = first.batch?.steps ?? asTransaction(first.stmt);
    if (isBusy) return busyResponse(steps);
    if (first.type !== 'execute') return forward(workerUrl, first, version);
    const response = await forward(workerUrl, { type: 'batch', batch: { steps } }, version);
    return response === LOST ? LOST : unwrapStatement(response);
  }
  const { url, close } = await startDatabase({
    listen: '127.0.0.1:0',
    file: '',
    latencyMs: 0,
    engine: { pipeline, close() {} },
  });
  return { url, stop: close };
}

/** The object accepts only whole transactions, so a test's single statement is wrapped in one. */
function asTransaction(statement) {
  return [{ sql: 'BEGIN' }, statement, { sql: 'COMMIT' }, { sql: 'ROLLBACK' }].map((stmt) => ({ stmt }));
}

/** Returns the response to the wrapped statement, which is step 1, after BEGIN. */
function unwrapStatement(response) {
  const { step_results: results, step_errors: errors } = response.results[0].response.result;
  return {
    results: [errors[1] ? { type: 'error', error: errors[1] } : { type: 'ok', response: { result: results[1] } }],
  };
}

function busyResponse(steps) {
  const result = {
    step_results: steps.map(() => null),
    step_errors: steps.map((_, step) => (step === 0 ? BUSY : null)),
  };
  return { results: [{ type: 'ok', response: { type: 'batch', result } }] };
}

async function forward(workerUrl, hranaRequest, version) {
  const { status, body } = await request(`${workerUrl}/__test/transact`, {
    method: 'POST',
    body: { requests: [hranaRequest], version },
  }).catch(() => ({}));
  return status === 200 ? body : LOST;
}
