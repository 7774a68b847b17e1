// A proxy that lets tests inject faults into the Durable Object's transactions, and count them, by reusing the
// development database's server. The test object in front.mjs sends each request here. Unless a fault stops the
// request, it is sent back to the object's real engine through `/__test/transact`.
import { startDatabase } from '../../npm/local/database.ts';
import { request } from './control.mjs';

const BUSY = { code: 'SQLITE_BUSY', message: '' };

/** Starts the proxy for the Durable Object of the Worker at `workerUrl`. */
export async function startGate(workerUrl) {
  /**
   * Handles one request in Hrana, libSQL's HTTP protocol. Later entries of `requests` only close the connection, and
   * are ignored. `version` is the schema version that the caller needs, and `isBusy` injects an `SQLITE_BUSY` error.
   */
  async function pipeline({ requests: [first], version = 0 }, isBusy) {
    // The object accepts only whole transactions, so wrap a test's single statement in one.
    const steps =
      first.batch?.steps ??
      [{ sql: 'BEGIN' }, first.stmt, { sql: 'COMMIT' }, { sql: 'ROLLBACK' }].map((stmt) => ({ stmt }));
    const busyResult = {
      step_results: steps.map(() => null),
      step_errors: steps.map((_, step) => (step === 0 ? BUSY : null)),
    };
    if (isBusy) return { results: [{ type: 'ok', response: { type: 'batch', result: busyResult } }] };
    const requests = [first.type === 'execute' ? { type: 'batch', batch: { steps } } : first];
    const { status, body } = await request(`${workerUrl}/__test/transact`, {
      method: 'POST',
      body: { requests, version },
    }).catch(() => ({}));
    // The test object turns `isLost` into a connection error.
    if (status !== 200) return { isLost: true };
    if (first.type !== 'execute') return body;
    // Unwrap the result of the single statement, which is step 1, after BEGIN.
    const { step_results: results, step_errors: errors } = body.results[0].response.result;
    return {
      results: [errors[1] ? { type: 'error', error: errors[1] } : { type: 'ok', response: { result: results[1] } }],
    };
  }
  const { url, close } = await startDatabase({
    listen: '127.0.0.1:0',
    file: '',
    latencyMs: 0,
    engine: { pipeline, close() {} },
  });
  return { url, stop: close };
}
