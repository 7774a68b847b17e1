// A stack on Cloudflare's free plan: the settings that `deploy` gives it, and enforced daily limits.
import { startObjectStack } from './small-object.mjs';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
const FREE = { CLOUDFLARE_PLAN: 'free', SUBREQUEST_BUDGET: 50, DATABASE_LIMIT_MB: 1_000, TEST_DAILY_LIMITS: 'on' };

/** The Worker's clock starts at 09:00 UTC tomorrow, far from the end of a day. */
export async function startFreeStack(vars, more) {
  const started = await startObjectStack({ ...FREE, ...vars }, more);
  const { stack } = started;
  const order = async (name, body = {}) => (await stack.fetch(`/__test/${name}`, { method: 'POST', body })).body;
  const nextDay = async (hour = 9) =>
    stack.clock.advance(DAY_MS - ((await stack.clock.now()) % DAY_MS) + hour * HOUR_MS);
  await nextDay();
  return {
    ...started,
    nextDay,
    /** What Cloudflare has counted today: see daily-limits.mjs. */
    rows: () => order('rows'),
    hibernate: () => order('hibernate'),
    /** Does work that would have taken many days, and goes on to a new one. */
    async inThePast(work) {
      await order('rows', { enforces: false });
      await work();
      await order('hibernate');
      await nextDay();
      await order('rows', { enforces: true });
    },
    /** Has the object write this many rows. */
    async spendRows(count) {
      await stack.sql('CREATE TABLE used_rows (n)');
      await stack.sql(`WITH RECURSIVE list (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM list WHERE n < ${count})
        INSERT INTO used_rows SELECT n FROM list`);
      await stack.sql('DROP TABLE used_rows');
    },
  };
}
