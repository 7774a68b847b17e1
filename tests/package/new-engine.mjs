// Serves Turso's new database engine (`@tursodatabase/database`), on which Sealpost's migrations fail, so that tests
// can check how the failure is reported. It implements only as much of Hrana, Turso's HTTP protocol, as a migration
// uses up to that failure.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from '@tursodatabase/database';
import { fromHrana, toHrana } from '../e2e/control.mjs';

/** Starts the server with an empty database, and returns `{ url, stop }`. */
export async function startNewEngine() {
  const database = await connect(':memory:');
  const toHranaError = ({ message }) => ({ message, code: 'SQLITE_ERROR' });

  async function execute({ sql, args = [] }) {
    const statement = await database.prepare(sql);
    const rows = await statement.raw().all(...args.map(fromHrana));
    return {
      cols: statement.columns().map(({ name }) => ({ name })),
      rows: rows.map((row) => row.map(toHrana)),
      affected_row_count: 0,
    };
  }

  async function batch({ steps }) {
    const result = { step_results: [], step_errors: [] };
    // Evaluates a step's condition. A step whose condition is false is skipped, and has neither a result nor an error.
    const isMet = ({ type, step, cond, conds }) =>
      ({
        ok: () => Boolean(result.step_results[step]),
        not: () => !isMet(cond),
        and: () => conds.every(isMet),
        is_autocommit: () => !database.inTransaction,
      })[type]();
    for (const { stmt, condition } of steps) {
      let rows = null;
      let error = null;
      if (!condition || isMet(condition)) {
        try {
          rows = await execute(stmt);
        } catch (thrown) {
          error = toHranaError(thrown);
        }
      }
      result.step_results.push(rows);
      result.step_errors.push(error);
    }
    return result;
  }

  const handlers = {
    execute: ({ stmt }) => execute(stmt),
    batch: (request) => batch(request.batch),
    sequence: ({ sql }) => database.exec(sql),
    close: () => database.exec('ROLLBACK').catch(() => {}),
  };
  const server = createServer(async (request, response) => {
    const results = [];
    for (const operation of JSON.parse(Buffer.concat(await request.toArray())).requests) {
      results.push(
        await handlers[operation.type](operation).then(
          (result) => ({ type: 'ok', response: { type: operation.type, result } }),
          (thrown) => ({ type: 'error', error: toHranaError(thrown) }),
        ),
      );
    }
    // A null `baton` tells the client that the server keeps no connection state.
    response.end(JSON.stringify({ baton: null, results }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { url: `http://127.0.0.1:${server.address().port}`, stop: () => server.close() };
}
