// The shop of tests/e2e/shop/, whose orders change bookings. Each transaction writes the booking, then the outbox's row,
// and last the order, which may fail and roll both back.
import { createClient } from '@libsql/client/web';
import postgres from 'postgres';
import {
  createOutbox,
  createSqlOutbox,
  type Fetcher,
  type OutboxRow,
  type OutboxStatement,
  outboxRow,
} from '../../../client/src/index.ts';
import { type D1, type Statement, watchedD1 } from '../../e2e/shop/watched-d1.ts';
import { type Env, type Service, type Step, type Store, shopOn } from '../../e2e/shop/worker.ts';
import type { Change } from './plan.ts';

interface Bindings {
  ENGINE: keyof typeof STORES;
  DB: D1;
  DATABASE_URL: string;
  /** Responds when the test has placed another order. */
  NEXT_ORDER: Service;
}

type Open<Receipt> = (env: Bindings, fetcher: Fetcher, step: Step) => Store<Receipt, Change>;

function mailOf({ booking, day, dueAt }: Change) {
  const key = { family: 'notice', idempotencyKey: `reminder-${booking}` } as const;
  if (day === null) return { ...key, cancel: true } as const;
  const content = { subject: `Booking ${booking} on day ${day}`, text: 'We expect you.' };
  const to = `buyer-${booking}@shop${booking % 100}.example`;
  return { ...key, replace: true, to, content, notBefore: new Date(dueAt) } as const;
}

/** A canceled booking keeps its record, so that each change takes its lock. */
const bookingSql = ({ booking, day }: Change): string =>
  `INSERT INTO bookings VALUES (${booking}, ${day}) ON CONFLICT (id) DO UPDATE SET day = excluded.day`;
const orderSql = ({ id, amount }: Change): string => `INSERT INTO orders VALUES (${id}, ${amount})`;
const watching = <Value>(step: Step, sql: string, run: () => Promise<Value>): Promise<Value> =>
  sql.includes('DELETE') ? step('deletion', run) : run();

const onD1: Open<Statement> = (env, fetcher, step) => {
  const db = watchedD1(env.DB, (sql, run) => watching(step, sql, run));
  const outbox = createOutbox({ db, fetcher });
  return {
    outbox,
    receipt: (_, change) => outbox.statement(mailOf(change)),
    commit: (row, change) =>
      step('commit', () => db.batch([db.prepare(bookingSql(change)), row, db.prepare(orderSql(change))])),
  };
};

const onLibsql: Open<OutboxRow> = (env, fetcher, step) => {
  const db = createClient({ url: env.DATABASE_URL });
  const sqlite = (sql: string, args: string[]) => watching(step, sql, () => db.execute({ sql, args }));
  return {
    outbox: createSqlOutbox({ sqlite, fetcher }),
    receipt: (_, change) => outboxRow(mailOf(change)),
    commit({ id, intent }, change) {
      const row = { sql: 'INSERT INTO sealpost_outbox (id, intent) VALUES (?, ?)', args: [id, intent] };
      return step('commit', () => db.batch([bookingSql(change), row, orderSql(change)], 'write'));
    },
  };
};

const onPostgres: Open<OutboxRow> = (env, fetcher, step) => {
  const sql = postgres(env.DATABASE_URL, { max: 1, fetch_types: false });
  const run = (text: string, values: string[]) => watching(step, text, () => sql.unsafe(text, values));
  return {
    outbox: createSqlOutbox({ postgres: run, fetcher }),
    receipt: (_, change) => outboxRow(mailOf(change)),
    async commit({ id, intent }, change) {
      await sql`BEGIN`;
      try {
        // It begins before the next change, and commits after it.
        if (change.isSlow) await env.NEXT_ORDER.fetch('http://127.0.0.1/');
        await sql.unsafe(bookingSql(change));
        await sql`INSERT INTO sealpost_outbox (id, intent) VALUES (${id}, ${intent})`;
        await sql.unsafe(orderSql(change));
      } catch (error) {
        await sql`ROLLBACK`;
        throw error;
      }
      await step('commit', () => sql`COMMIT`);
    },
    close: () => sql.end(),
  };
};

const STORES = { D1: onD1, libSQL: onLibsql, Postgres: onPostgres };
const shop = shopOn<Bindings, OutboxRow | OutboxStatement, Change>((env, ...rest) => STORES[env.ENGINE](env, ...rest));

export default {
  scheduled: shop.scheduled,
  async fetch(request: Request, env: Env & Bindings, context: { waitUntil(work: Promise<unknown>): void }) {
    const { isLate } = (await request.clone().json()) as Change;
    const fetch: Fetcher['fetch'] = async (url, init) => {
      for (let overtakers = isLate ? 2 : 0; overtakers > 0; overtakers--)
        await env.NEXT_ORDER.fetch('http://127.0.0.1/');
      return env.SEALPOST.fetch(url, init);
    };
    return shop.fetch(request, { ...env, SEALPOST: { fetch } }, context);
  },
};
