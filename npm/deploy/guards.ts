// An upload replaces whichever Worker has the same name, so a mistake in wrangler.toml can destroy another project's
// Worker, delete the Durable Object that holds the mails, or cut mails off from their attachments.
//
// To prevent that, `deploy` compares wrangler.toml (`environment`) with the deployed version (`running`). For example,
// it refuses to switch to another R2 bucket while stored mails have attachments in the present one.
import { Failure } from '../lib/say.mjs';
import { isReservation, isSealpost } from './api.ts';
import type { DatabasePlan } from './database-plan.ts';
import { type Environment, OBJECT_CLASS } from './environment.ts';
import type { Facts } from './facts.ts';
import { deployedFilePath } from './secrets.ts';
import { awaitsBackup } from './start-condition.ts';
import type { WorkerVersion } from './worker-version.ts';

/** Fails unless the Worker that wrangler would replace is this environment's own, or there is none. */
export function checkWorkerIsOurs(facts: Facts): void {
  const { environment, shell, running } = facts;
  const { name } = environment.config;
  const ciWorkerName = shell.WRANGLER_CI_OVERRIDE_NAME;
  if (ciWorkerName && ciWorkerName !== name)
    throw new Failure(`This build belongs to the Worker ${ciWorkerName} (WRANGLER_CI_OVERRIDE_NAME), and wrangler would replace that with ${name}. Nothing was uploaded.
Give ${environment.title} a build of its own, on a Worker named ${name}. docs/ci.md says how.`);
  if (isUnrelatedWorker(facts))
    refuseClash(
      environment,
      name,
      'It is no Sealpost. If it is an empty Worker that you made for this project, delete it.',
    );
  if (running && isOtherSealpost(running, facts))
    refuseClash(
      environment,
      running.name,
      `If it is the same project, set PUBLIC_URL and QUEUE_NAME under [${environment.varsTable}] as that Worker has them, or pass an admin's token in SEALPOST_OPERATOR_TOKEN.`,
    );
}

/** Whether the project's name belongs to a Worker that is no Sealpost, and must not be replaced. */
function isUnrelatedWorker({ bindings, shell, secretNames }: Facts): boolean {
  if (!bindings || isSealpost(bindings) || isReservation(bindings)) return false;
  // Workers Builds (Cloudflare's CI) and `wrangler secret put` create a Worker that has only secrets before the first
  // upload. It may be replaced.
  const isMadeForUs = shell.WRANGLER_CI_OVERRIDE_NAME || secretNames.includes('KEY_SECRETS');
  return !isMadeForUs || bindings.some(({ type }) => type !== 'secret_text');
}

/** Whether the Worker seems to belong to another Sealpost project, which has chosen the same name or queue. */
function isOtherSealpost(running: WorkerVersion, { environment, saved, shell, isAddressNew }: Facts): boolean {
  const acceptsOurAdminToken = Boolean(running.databaseReport);
  const wasDeployedFromHere = saved.operatorToken && saved.workerUrl;
  if (acceptsOurAdminToken || wasDeployedFromHere) return false;
  const hasOtherQueue = running.vars.QUEUE_NAME !== environment.trimmedVariable('QUEUE_NAME');
  // A project that was deployed before has its PUBLIC_URL in wrangler.toml, except in Workers Builds, which keeps
  // no edits.
  const isProjectNew = isAddressNew && !shell.WRANGLER_CI_OVERRIDE_NAME;
  return hasOtherQueue || isProjectNew;
}

function refuseClash(environment: Environment, other: string, remedy: string): never {
  const clash =
    other === environment.workerName
      ? 'would replace it'
      : `would take its queue ${environment.variable('QUEUE_NAME')}`;
  throw new Failure(`Your Cloudflare account has a Worker ${other} already, and this project ${clash}. Nothing was uploaded.
If this is another project, give the Worker (\`name\`), its queues and its bucket other names in wrangler.toml.
${remedy}`);
}

/** Refuses a wrangler.toml that deletes or renames the Durable Object's class, unless the mails are safely at Turso. */
export function checkObjectStays({ environment, running, turso }: Facts, { startCondition }: DatabasePlan): void {
  if (!running) return;
  // If Turso is empty and a backup is awaited, the mails have yet to arrive there.
  const isTursoReady = turso?.isOpen && (turso.hasMails || !awaitsBackup(startCondition));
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

/** Whether the mails that the new version takes over may have attachments in R2. */
export function mayHaveFiles({ environment, running, abandonFlag, turso }: Facts): boolean {
  if (turso?.hasFiles) return true;
  const keepsDatabase = running?.database === environment.database;
  // A database at Turso was read directly, so the Worker can add nothing about it.
  if (keepsDatabase && turso) return false;
  // The old database's mails are not taken over.
  if (!keepsDatabase && abandonFlag) return false;
  return running?.databaseReport?.holdsFiles ?? Boolean(running?.filesAt);
}

/** Fails if stored mails, which may have attachments in R2, would lose access to them. */
export function checkFilesStay({ environment, running, saved }: Facts, { startCondition }: DatabasePlan): void {
  const currentLocation = running?.filesAt ?? saved.filesAt;
  const table = `[[${environment.table('r2_buckets')}]] with binding = "FILES"`;
  if (!environment.bucket)
    throw new Failure(
      `Mails in the database have files in R2, and wrangler.toml has no ${table}. Nothing was uploaded. Put it back, and ${environment.deployAgain}.`,
    );
  const wereCopied = saved.filesCopied === `${currentLocation} to ${environment.filesAt}`;
  const comeWithRestore = running?.database !== environment.database && awaitsBackup(startCondition);
  if (!currentLocation || currentLocation === environment.filesAt || wereCopied || comeWithRestore) return;
  throw new Failure(`Mails in the database have files in ${currentLocation}, and the Worker would look for them in ${environment.filesAt}. Nothing was uploaded.
Put the bucket and ENVIRONMENT back in wrangler.toml; or copy the files, and add "filesCopied": "${currentLocation} to ${environment.filesAt}" to ${deployedFilePath(environment)}. Then ${environment.deployAgain}.`);
}
