// Puts the development database's faults and counts before the Durable Object. The object in front.mjs sends each request here, and
// what passes goes back to its engine.
import { startDatabase } from '../../npm/local/database.ts';
import { request } from './control.mjs';

const BUSY = { code: 'SQLITE_BUSY', message: '' };

/** `workerUrl` is the Worker with the object. A test's own single statement becomes the transaction that the object takes. */
export async function startGate(workerUrl) {
  async function pipeline({ requests: [first], version = 0 }, isBusy) {
    const steps =
      first.batch?.steps ??
      [{ sql: 'BEGIN' }, first.stmt, { sql: 'COMMIT' }, { sql: 'ROLLBACK' }].map((stmt) => ({ stmt }));
    const refused = {
      step_results: steps.map(() => null),
      step_errors: steps.map((_, step) => (step === 0 ? BUSY : null)),
    };
    if (isBusy) return { results: [{ type: 'ok', response: { type: 'batch', result: refused } }] };
    const requests = [first.type === 'execute' ? { type: 'batch', batch: { steps } } : first];
    const { status, body } = await request(`${workerUrl}/__test/transact`, {
      method: 'POST',
      body: { requests, version },
    }).catch(() => ({}));
    if (status !== 200) return { isLost: true };
    if (first.type !== 'execute') return body;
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
