// Plans on what terms the new version gets its database, so that no mail is left behind unasked and only one database is open.
import { randomBytes } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import type { Turso } from './database.ts';
import { OBJECT_CLASS } from './environment.ts';
import type { Facts, Running } from './facts.ts';

/** For so long after this machine has begun a first deployment, queues without a Worker are taken for its own. */
const FIRST_DEPLOYMENT_MS = 86_400_000;

/** How `AWAITED_BACKUP` begins where the Worker starts without earlier mails, and where it waits for whichever backup there is. */
const MARKS = { 'leave-mails': 'none_', 'await-backup': 'any_' };

export interface DatabasePlan {
  /** Its `DATABASE_EPOCH` and its `AWAITED_BACKUP`. */
  epoch: number;
  awaited: string | undefined;
  /** Set if the running version has to give up its database first: while this backup has closed it, in any case, or else while it is empty. */
  retire?: { backup?: string; force?: true };
  /** Why mails are missing, although nobody has said so. */
  loss?: string;
}

/** Whether the Worker takes no mail with this `AWAITED_BACKUP`. */
export const awaitsBackup = (awaited: string | undefined): boolean =>
  awaited?.startsWith(MARKS['leave-mails']) === false;

export const awaitsAnyBackup = (awaited: string | undefined): boolean =>
  awaited?.startsWith(MARKS['await-backup']) ?? false;

/** The version whose database has the mails. Fails where the deployed and the newest one differ in that, and nothing shows which is right. */
export function versionWithMails({ environment, running, newest, health: { body } }: Facts): Running | undefined {
  if (!running || !newest || newest.database === running.database) return running;
  const { state, vars } = running;
  const troubles = (body.deployment ?? undefined) === vars.DEPLOYMENT_ID ? body.troubles : undefined;
  const isOpen = state ? !state.isClosed : troubles?.every((trouble) => !/^(database_(?!full)|setting)/.test(trouble));
  if (isOpen || state?.move === null) return running;
  // Only `deploy` gives these new values. An upload of a branch lacks or inherits them, but so do most versions of 0.4.0.
  const hasRun = ['DEPLOYMENT_ID', 'AWAITED_BACKUP'].some(
    (name) => newest.vars[name] && newest.vars[name] !== vars[name],
  );
  if (hasRun && (state || troubles?.includes('database_closed')))
    return { ...newest, migrationTag: running.migrationTag, isRolledBack: true };
  if (state?.move) return running;
  throw new Failure(`The deployed version has ${running.database}, which is closed or did not answer, and the newest version has ${newest.database}. Nothing was uploaded.
The wrong one would lack mails, or send some a second time. \`${environment.wrangler('deployments list')}\` shows which versions have run.
If the mails were moved and the Worker was rolled back, return to the last version that had them, and name its database in wrangler.toml:
  ${environment.wrangler('versions deploy')}
If they have never left ${running.database}, as after the upload of a branch, name that in wrangler.toml, and make a newer version, which gets no requests:
  ${environment.wrangler('versions upload')}
Then run \`${environment.command('deploy')}\` again.`);
}

/** Whether a Sealpost has given this answer to `/health`; nothing if one may be behind it. */
export function isAddressTaken({ status, body, error }: Facts['health']): boolean | undefined {
  if (body.troubles || body.code?.startsWith('setting')) return true;
  return [200, 404].includes(status) || ['ENOTFOUND', 'ERR_INVALID_URL'].includes(error ?? '') ? false : undefined;
}

export function planDatabase(facts: Facts, turso: Turso | undefined): DatabasePlan {
  const { environment, running, flag, kept, now } = facts;
  const [state, epoch] = [running?.state, Number(running?.vars.DATABASE_EPOCH ?? 0)];
  const next = Math.max(now, epoch + 1, (state?.move?.epoch ?? 0) + 1);
  const anew = (how: keyof typeof MARKS): DatabasePlan => ({
    epoch: next,
    awaited: MARKS[how] + randomBytes(12).toString('hex'),
  });
  const [stays, isInUse] = [running?.database === environment.database, turso?.isOpen && turso.hasMails];
  const isAlias =
    Boolean(turso?.createdAt) &&
    turso?.createdAt ===
      (state?.createdAt ?? (kept.database === running?.database && !running?.isObject && kept.databaseCreatedAt));
  const canRetire = !stays && !isAlias && state?.move === null && running?.name === environment.config.name;
  // The database that has taken over may be open, and only a version that has it can close it.
  const movedTo = running?.isRolledBack ? running.database : state?.move?.to;
  if (movedTo && movedTo !== environment.database)
    throw new Failure(`The mails were moved to ${movedTo}, and the Worker has an earlier database: it was rolled back, or a deployment was stopped. Nothing was uploaded.
Name ${movedTo} in wrangler.toml, and run \`${environment.command('deploy')}\`. To return to the earlier one, put wrangler.toml back after that, and deploy once more.`);
  if (flag === 'await-backup' && (isInUse || (state ? state.holdsData && !state.isClosed : stays && !turso)))
    throw new Failure(
      '--await-backup is for a database that is lost, and this one may be in use. Nothing was uploaded. Run the command without it.',
    );
  if (flag && !state?.move) return { ...anew(flag), ...(canRetire && { retire: { force: true } }) };
  if (!running) {
    const isBegun = now - Number(kept.firstBegunAt) < FIRST_DEPLOYMENT_MS;
    // People also make the bucket beforehand, so it counts only beside the secrets of a deployment.
    const hasBucket = Boolean(facts.shell.KEY_SECRETS ?? kept.keySecrets) && facts.hasBucket;
    const remains = facts.queues.length > 0 ? 'its queues are' : hasBucket && 'its bucket is';
    const sign = kept.workerUrl ? 'this machine has deployed it before' : remains && !isBegun && `${remains} there`;
    if (isAddressTaken(facts.health) && !isInUse && !sign)
      throw new Failure(`Another Sealpost answers at PUBLIC_URL, and this one would lack its mails. Nothing was uploaded.
Give ${environment.title} an address of its own. If you have renamed the Worker and its queues, put their names back.
To replace that Sealpost, save its mails with \`backup --close\`, and run \`${environment.command('deploy')} --await-backup\`.`);
    if (hasBucket === undefined && !isBegun && !isInUse && !sign)
      throw new Failure(`Cloudflare did not say whether the bucket exists (${facts.bucketFault}), which would show that a Worker was deleted. Nothing was uploaded; run the command again.
If it fails again, add --await-backup after a deletion, or --leave-mails for a first deployment.`);
    if (isInUse || !sign) return { epoch: 0, awaited: undefined };
    return { ...anew('await-backup'), loss: `Cloudflare has no Worker ${environment.config.name}, although ${sign}` };
  }
  if (state?.move) return { epoch: state.move.epoch, awaited: state.move.awaited ?? undefined };
  if (stays && turso && !turso.createdAt)
    return { ...anew('await-backup'), loss: `${environment.database} has lost its tables` };
  if (stays) return { epoch, awaited: (state?.isClosed !== false && running.vars.AWAITED_BACKUP) || undefined };
  if (canRetire && state.expects && !isInUse)
    return { epoch: next, awaited: state.expects, retire: { backup: state.expects } };
  // The database that was taken for lost has been found.
  if (canRetire && state.expects && awaitsAnyBackup(state.expects))
    return { epoch: next, awaited: undefined, retire: { backup: state.expects } };
  if (state && !state.holdsData && !state.isClosed) return { ...anew('leave-mails'), ...(canRetire && { retire: {} }) };
  throw new Failure(whyNot(facts, running, isAlias));
}

/** Why the database cannot change now, and what to do. */
function whyNot({ environment }: Facts, { name, database, state }: Running, isAlias: boolean): string {
  const [deploy, where] = [environment.command('deploy'), `--env ${environment.title}`];
  const leave = `To go on without them, run \`${deploy} --leave-mails\`: waiting mails are then never sent, suppressions are lost, and repeated requests are second mails.`;
  const upgrade = `A Worker of a release before 0.5.0 must be upgraded before a move: put the present database back, and run \`${deploy}\` first.`;
  if (name !== environment.config.name)
    return `wrangler.toml gives the Worker another name, and its mails are in ${database}. Nothing was uploaded.
Put the name back: the provider's events and the links in sent mails lead to it, too.
${leave}`;
  if (isAlias)
    return `${environment.database} is ${database} under another address, or a copy of it. Nothing was uploaded.
If it is the same database, run \`${deploy} --leave-mails\`; no mail is left behind then.
A copy lacks the latest mails, and would send its waiting ones a second time. Name a new, empty database, and run \`${deploy}\` for the steps of a move.
If only the copy is left, save it with \`turso db export\`, and give that file to \`restore\`: see "A lost database" in docs/backups.md.`;
  const what = state ? 'has mails' : 'may have mails';
  const change = `wrangler.toml changes the database from ${database} to ${environment.database}, and the first ${what}. Nothing was uploaded.
If you did not mean to move, your wrangler.toml may be older than the deployment.`;
  if (!state)
    return `${change}
The deployed version did not answer an admin: set SEALPOST_OPERATOR_TOKEN, or wait a minute if it is new. ${upgrade}
If its database is lost, run \`${deploy} --await-backup\`, and restore your newest backup.
${leave}`;
  if (state.move === undefined) return `${change}\n${upgrade}`;
  if (state.expects)
    return `${environment.database} has mails of its own, so no backup can be restored into it. Take a new database. Nothing was uploaded.`;
  if (state.isClosed)
    return `${database} is closed, and may lack mails. Restore the newest backup into it before you move. Nothing was uploaded.\n${leave}`;
  return `${change} To move them, run:
  npx sealpost backup --close --file mail.db ${where}
  ${deploy}
  npx sealpost restore --file mail.db ${where}
${leave}`;
}

/** Fails where wrangler.toml has Cloudflare delete or give away the object, unless Turso is seen to have taken over. */
export function checkObjectStays(
  { environment, running }: Facts,
  turso: Turso | undefined,
  { awaited }: DatabasePlan,
): void {
  if (
    !running ||
    (running.database === environment.database && turso?.isOpen && (turso.hasMails || !awaitsBackup(awaited)))
  )
    return;
  const { migrations = [], exports = {} } = environment.config;
  const steps = migrations.slice(migrations.findIndex(({ tag }) => tag === running.migrationTag) + 1);
  const ended = steps.flatMap(({ deleted_classes: deleted = [], renamed_classes: renamed = [] }) => [
    ...deleted,
    ...renamed.map(({ from }) => from),
  ]);
  if (
    ended.includes(OBJECT_CLASS) ||
    ['deleted', 'renamed', 'transferred'].includes(exports[OBJECT_CLASS]?.state ?? '')
  )
    throw new Failure(`wrangler.toml deletes or renames the class ${OBJECT_CLASS}, and with it the mails of ${environment.title}. Nothing was uploaded.
Remove that entry. It may come back once the mails have been restored into Turso.`);
}
