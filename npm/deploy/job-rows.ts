// Decides whether the migrations or the move that a deployment brings fit into a day of Cloudflare's free plan. A Durable
// Object takes no mail until they are done, so they can be refused only before the upload. It does no IO.
import { counted, paidPlanAdvice } from '../backup/advice.ts';
import { schemaVersionOf } from '../backup/state.ts';
import { Failure } from '../lib/say.mjs';
import { phaseOf } from './database-plan.ts';
import type { DatabaseReport, Facts } from './facts.ts';
import { releaseMismatch } from './worker.ts';

/** How often each migration after schema 21 reads all mails. tests/object/migration-rows.test.mjs measures it. */
export const PASSES: Record<number, number> = { 22: 2, 24: 1, 25: 1, 28: 1, 30: 4, 32: 1, 33: 2, 35: 1, 41: 1 };

const DAY_MS = 86_400_000;
/** For a report without `dayRows`: the plan's limit, less a margin and a day of 1,000 mails. */
const ASSUMED_SPARE_READS = 3_450_000;
/** What a backup is assumed to have read in that case. */
const BACKUP_READS_PER_MAIL = 8;

/** What a restore may write in a day, and what it writes for a pruned mail and for one with its content. */
const RESTORE_WRITTEN_MAX = 90_000;
const WRITTEN_PER_MAIL = { pruned: 10, whole: 32 };

type JobFacts = Pick<Facts, 'environment' | 'running' | 'cloudflarePlan' | 'abandonFlag' | 'health' | 'now'>;

function passesAfter(report: DatabaseReport): number {
  const missing = Object.entries(PASSES).filter(([version]) => Number(version) > schemaVersionOf(report));
  return missing.reduce((sum, [, passes]) => sum + passes, 0);
}

/** The work for all stored mails that this deployment may give to a Durable Object on the free plan. */
export function largeJobOf({
  environment,
  running,
  cloudflarePlan,
  abandonFlag,
  health,
}: JobFacts): 'migration' | 'move' | undefined {
  if (cloudflarePlan !== 'free' || !environment.durableObjectBinding || !running) return undefined;
  const report = running.databaseReport;
  if (running.database !== environment.database)
    return !abandonFlag && ['in_use', 'closed'].includes(phaseOf(running)) ? 'move' : undefined;
  // Without a report, any upgrade may bring a migration.
  const mayMigrate = report ? report.holdsData && passesAfter(report) > 0 : releaseMismatch(environment, health);
  return mayMigrate ? 'migration' : undefined;
}

type Line = [part: string, text: string];

/**
 * Returns what to print about the job of `largeJobOf`, or throws. `contents` is how many of the `mails` still have their
 * content. Each is undefined if it could not be read.
 */
export function judgeLargeJob(facts: JobFacts, mails: number | undefined, contents?: number): Line {
  const job = largeJobOf(facts);
  const report = facts.running?.databaseReport;
  if (!report || mails === undefined)
    return [
      'rows',
      `nothing shows whether a ${job} fits the free plan's daily rows, since the Worker has not told an admin's token how many emails it has`,
    ];
  return job === 'move' ? judgeMove(facts, report, mails, contents) : judgeMigration(facts, report, mails);
}

function judgeMigration({ environment, now }: JobFacts, report: DatabaseReport, mails: number): Line {
  // A migration may read every stored mail.
  const reads = mails * passesAfter(report);
  const wasBackedUpToday = (report.lastBackupAt ?? 0) >= now - (now % DAY_MS);
  const backupReads = wasBackedUpToday ? mails * BACKUP_READS_PER_MAIL : 0;
  const spare = report.dayRows?.spare.read ?? Math.max(ASSUMED_SPARE_READS - backupReads, 0);
  const figures = `reads about ${counted(reads, 'row')}, and Cloudflare's free plan can spare about ${spare.toLocaleString('en')} today`;
  if (reads <= spare) return ['rows', `the migration of the stored emails ${figures}`];
  const wayOut =
    reads <= ASSUMED_SPARE_READS
      ? "Deploy after 00:00 UTC, before that day's backup."
      : 'It may fit if you upgrade by one release a day, without a backup on those days.';
  throw new Failure(`The migration of ${counted(mails, 'stored email')} ${figures}. Beyond the day's limit, every email would be refused. Nothing was uploaded.
${wayOut} ${paidPlanAdvice(`\`${environment.deployCommand}\``)}`);
}

function judgeMove(
  { environment }: JobFacts,
  report: DatabaseReport,
  mails: number,
  contents: number | undefined,
): Line {
  const writtenWith = (whole: number) => whole * WRITTEN_PER_MAIL.whole + (mails - whole) * WRITTEN_PER_MAIL.pruned;
  const [least, most] = [writtenWith(contents ?? 0), writtenWith(contents ?? mails)];
  // The limit is the account's, and the new object does not know what the former one has used today.
  const spare = Math.max(RESTORE_WRITTEN_MAX - (report.dayRows?.used.written ?? 0), 0);
  const from = least < most ? `${least.toLocaleString('en')} to` : 'about';
  const figures = `of ${counted(mails, 'email')} writes ${from} ${counted(most, 'row')}, and Cloudflare's free plan can spare at most ${spare.toLocaleString('en')} today`;
  if (most <= spare) return ['rows', `the move ${figures}`];
  if (least <= spare)
    return [
      'warning',
      `the move ${figures}. If \`restore\` finds too many, you have to pay $5 a month or give the move up. The Worker did not say how many emails still have their content, so run the command again before you close the database`,
    ];
  const outlook = least <= RESTORE_WRITTEN_MAX ? ' It may fit just after 00:00 UTC.' : '';
  const reopen =
    report.phase === 'closed' ? `, and run \`npx sealpost restore --reopen --env ${environment.title}\`` : '';
  throw new Failure(`The move ${figures}.${outlook} Nothing was uploaded.
${paidPlanAdvice(`\`${environment.deployCommand}\``)} To stay instead, put wrangler.toml back${reopen}.`);
}
