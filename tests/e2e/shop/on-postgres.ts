// The shop with its orders in PostgreSQL. Each invocation has one connection, which a kill cuts.
import postgres from 'postgres';
import { createSqlOutbox, type OutboxRow, outboxRow } from '../../../client/src/index.ts';
import { type Service, shopOn } from './worker.ts';

interface Bindings {
  DATABASE_URL: string;
  /** Responds when the test has placed another order. */
  NEXT_ORDER: Service;
}

export default shopOn<Bindings, OutboxRow>((env, fetcher, step) => {
  const sql = postgres(env.DATABASE_URL, { max: 1, fetch_types: false });
  const run = (text: string, values: string[]) =>
    text.includes('DELETE') ? step('deletion', () => sql.unsafe(text, values)) : sql.unsafe(text, values);
  return {
    outbox: createSqlOutbox({ postgres: run, fetcher }),
    receipt: outboxRow,
    async commit(receipt, { id, amount, isSlow }) {
      await sql`BEGIN`;
      try {
        await sql`INSERT INTO sealpost_outbox (id, intent) VALUES (${receipt.id}, ${receipt.intent})`;
        if (isSlow) await env.NEXT_ORDER.fetch('http://127.0.0.1/');
        await sql`INSERT INTO orders (id, amount, receipt_seq) VALUES (${id}, ${amount}, lastval())`;
      } catch (error) {
        await sql`ROLLBACK`;
        throw error;
      }
      await step('commit', () => sql`COMMIT`);
    },
    close: () => sql.end(),
  };
});
