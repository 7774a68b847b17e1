// An upload replaces whichever Worker has the same name, so a mistake in wrangler.toml can destroy another project's
// Worker, delete the Durable Object that holds the mails, or cut mails off from their attachments.
//
// To prevent that, `deploy` compares wrangler.toml (`environment`) with the deployed version (`running`). For example,
// it refuses to switch to another R2 bucket while stored mails have attachments in the present one.
import { Failure } from '../lib/say.mjs';
import { isReservation, isSealpost } from './api.ts';
import { OBJECT_CLASS } from './environment.ts';
import type { Facts } from './facts.ts';
import { awaitsBackup, type DatabasePlan } from './move.ts';
import { deployedFilePath } from './secrets.ts';

/** Fails unless the Worker that wrangler would replace is this environment's own, or there is none. */
export function checkWorkerIsOurs({
  environment,
  shell,
  bindings,
  secretNames,
  running,
  saved,
  isAddressNew,
}: Facts): void {
  const { name } = environment.config;
  const ciWorkerName = shell.WRANGLER_CI_OVERRIDE_NAME;
  if (ciWorkerName && ciWorkerName !== name)
    throw new Failure(`This build belongs to the Worker ${ciWorkerName} (WRANGLER_CI_OVERRIDE_NAME), and wrangler would replace that with ${name}. Nothing was uploaded.
Give ${environment.title} a build of its own, on a Worker named ${name}. docs/ci.md says how.`);
  // Workers Builds (Cloudflare's CI) and `wrangler secret put` create a Worker that has only secrets before the first
  // upload. It may be replaced, as may the empty Worker with which `deploy` reserves the name.
  const isEmptyWorker =
    (ciWorkerName || secretNames.includes('KEY_SECRETS')) && bindings?.every(({ type }) => type === 'secret_text');
  const isUnrelatedWorker = bindings && !isSealpost(bindings) && !isEmptyWorker && !isReservation(bindings);
  // Another Sealpost project may have chosen the same name. The signs are another queue, or that this project has no
  // address yet. They do not count if the Worker has accepted our admin token (`state`), or this machine deployed it.
  const hasOtherQueue = running?.vars.QUEUE_NAME !== environment.trimmedVariable('QUEUE_NAME');
  const isProvablyOurs = running?.state || (saved.operatorToken && saved.workerUrl);
  const isOtherSealpost = running && !isProvablyOurs && (hasOtherQueue || (isAddressNew && !ciWorkerName));
  if (!isUnrelatedWorker && !isOtherSealpost) return;
  // `bindings` belong to the Worker called `name`. `running` is looked up first as the consumer of this project's
  // queues, so it can have another name: after a rename, or if another project uses the same queue name.
  const other = isUnrelatedWorker ? name : running?.name;
  const clash = other === name ? 'would replace it' : `would take its queue ${environment.variable('QUEUE_NAME')}`;
  const remedy = isUnrelatedWorker
    ? 'It is no Sealpost. If it is an empty Worker that you made for this project, delete it.'
    : `If it is the same project, set PUBLIC_URL and QUEUE_NAME under [${environment.varsTable}] as that Worker has them, or pass an admin's token in SEALPOST_OPERATOR_TOKEN.`;
  throw new Failure(`Your Cloudflare account has a Worker ${other} already, and this project ${clash}. Nothing was uploaded.
If this is another project, give the Worker (\`name\`), its queues and its bucket other names in wrangler.toml.
${remedy}`);
}

/** Refuses a wrangler.toml that deletes or renames the Durable Object's class, unless the mails are safely at Turso. */
export function checkObjectStays({ environment, running, turso }: Facts, { awaited }: DatabasePlan): void {
  if (!running) return;
  // `awaitsBackup` means that the new version will refuse mail until a backup is restored. That follows an ordinary
  // move between databases too, not only `--await-backup`. If Turso is then empty, the mails have yet to arrive.
  const isTursoReady = turso?.isOpen && (turso.hasMails || !awaitsBackup(awaited));
  if (running.database === environment.database && isTursoReady) return;
  const { migrations = [], exports = {} } = environment.config;
  const pendingMigrations = migrations.slice(migrations.findIndex(({ tag }) => tag === running.migrationTag) + 1);
  const removedClasses = pendingMigrations.flatMap(
    ({ deleted_classes: deleted = [], renamed_classes: renamed = [] }) => [
      ...deleted,
      ...renamed.map(({ from }) => from),
    ],
  );
  if (
    removedClasses.includes(OBJECT_CLASS) ||
    ['deleted', 'renamed', 'transferred'].includes(exports[OBJECT_CLASS]?.state ?? '')
  )
    throw new Failure(`wrangler.toml deletes or renames the class ${OBJECT_CLASS}, and with it the mails of ${environment.title}. Nothing was uploaded.
Remove that entry. It may come back once the mails have been restored into Turso.`);
}

/** Fails if stored mails would lose access to their attachments in R2. Returns whether they may have any. */
export function checkFilesStay(
  { environment, running, saved, flag, turso }: Facts,
  { awaited }: DatabasePlan,
): boolean {
  const keepsDatabase = running?.database === environment.database;
  const runningHasFiles = running?.state?.holdsFiles ?? Boolean(running?.filesAt);
  // A database at Turso is read directly (`turso`). The Worker's report is needed only in the next two cases.
  const keepsObject = keepsDatabase && !turso;
  // Both `flag`s abandon the old database instead of moving its mails: `--leave-mails` starts empty, and
  // `--await-backup` treats the database as lost, to be replaced by any backup.
  const movesMails = !keepsDatabase && !flag;
  const inheritsFiles = runningHasFiles && (keepsObject || movesMails);
  if (!turso?.hasFiles && !inheritsFiles) return false;
  const currentLocation = running?.filesAt ?? saved.filesAt;
  const table = `[[${environment.table('r2_buckets')}]] with binding = "FILES"`;
  if (!environment.bucket)
    throw new Failure(
      `Mails in the database have files in R2, and wrangler.toml has no ${table}. Nothing was uploaded. Put it back, and ${environment.deployAgain}.`,
    );
  const wereCopied = saved.filesCopied === `${currentLocation} to ${environment.filesAt}`;
  const comeWithRestore = !keepsDatabase && awaitsBackup(awaited);
  if (!currentLocation || currentLocation === environment.filesAt || wereCopied || comeWithRestore) return true;
  throw new Failure(`Mails in the database have files in ${currentLocation}, and the Worker would look for them in ${environment.filesAt}. Nothing was uploaded.
Put the bucket and ENVIRONMENT back in wrangler.toml; or copy the files, and add "filesCopied": "${currentLocation} to ${environment.filesAt}" to ${deployedFilePath(environment)}. Then ${environment.deployAgain}.`);
}
