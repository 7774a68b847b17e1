// Messages that `backup`, `restore` and `check` share. Most are about a closed database, which accepts no mail during a
// restore or a move to another database. The advice depends on the phase, because the wrong step loses or repeats
// mails.
import type { Phase, State } from './state.ts';

export interface Commands {
  command(words: string): string;
  deploy(flag?: string): string;
}

/** Formats commands with the user's `--env` or `--url`. Without it, they would reach the local stack or production. */
export function commandsFor({ env, url }: Record<string, string>): Commands {
  return {
    command: (words) => `\`npx sealpost ${words} ${env ? `--env ${env}` : `--url ${url}`}\``,
    deploy: (flag) => `\`npx sealpost deploy ${env || 'ENVIRONMENT'}${flag ? ` ${flag}` : ''}\``,
  };
}

/** Returns the next step for a user whose database is closed. `state` is the Worker's report, if it gave one. */
export function closedAdvice(state: Partial<State>, { command, deploy }: Commands): string {
  const restore = command('restore --file FILE');
  const reopened = 'The database was closed a moment ago, and is open again.';
  const advice: Record<Phase, string> = {
    empty: reopened,
    in_use: reopened,
    // Closed, but up to date, so it may be reopened without a restore.
    closed: `The database is closed, and lacks nothing. Unless a move or a restore is under way, ${command('restore --reopen')} lets it take email again.`,
    restoring: `A restore has begun, and the database takes no email until one ends. Unless it is still running, run ${restore} again.`,
    awaits_move: `The database takes no email until the move ends. Run ${restore} with the file of your last \`backup --close\`.`,
    // Lost or outdated: it lacks mails, or a Worker with another database may have sent its waiting mails.
    needs_backup: `The database lacks emails, or another may have sent them, so it takes no email. Run ${restore} with your newest backup; sending is then paused.`,
    conflict: `The Worker waits for a backup, but its database is open and has emails of its own.
If they are this deployment's latest, ${deploy('--leave-mails')} goes on with them, and gives up the backup's. Otherwise see "A lost database" in docs/backups.md.`,
    moved: `The emails have moved to ${state.move?.to}, and the version of the Worker from before that has responded. If a deployment is under way, wait for it.
After a rollback or a failed upload, run ${deploy()} again, with that database in wrangler.toml and an admin's token.`,
  };
  return state.phase
    ? advice[state.phase]
    : 'The database is closed, and the Worker tells only an admin why. See "A closed database" in docs/backups.md.';
}

export const paidPlanAdvice = (deployCommand: string): string =>
  `Workers Paid has no daily limit and costs $5 a month: after changing to it, run ${deployCommand}.`;

const HOUR_MS = 3_600_000;

export function backupAge(savedAt: number | null, { command }: Commands): string {
  if (savedAt === null) return `none is recorded; ${command('backup --file mail.db')} takes one`;
  const hours = Math.floor((Date.now() - savedAt) / HOUR_MS);
  if (hours < 1) return 'the last was saved less than an hour ago';
  const age = hours < 48 ? counted(hours, 'hour') : counted(Math.floor(hours / 24), 'day');
  return `the last was saved ${age} ago`;
}

/** Formats a number with its noun, as in "1 mail" and "1,000 mails". */
export function counted(count: number, thing: string): string {
  return `${count.toLocaleString('en')} ${thing}${count === 1 ? '' : 's'}`;
}
