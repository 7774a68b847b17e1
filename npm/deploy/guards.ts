// An upload replaces whichever Worker has the same name, so a mistake in wrangler.toml can destroy another project's
// Worker, delete the Durable Object that holds the mails, or cut mails off from their attachments. Wrong secrets can
// keep the Worker from recognising its earlier mails.
//
// To prevent that, `deploy` compares wrangler.toml (`environment`) with the deployed version (`running`). For example,
// it refuses to switch to another R2 bucket while stored mails have attachments in the present one.
// It also refuses another environment's database, queue, domain or app, and any change while Cloudflare's API does not
// say what is deployed.
//
// wrangler.toml names the database of the new version: a Durable Object, or one at the service Turso. In the first case
// `turso` is absent. In the second it describes that database, even if `running` still uses another.
//
// `awaitsBackup(startCondition)` says that the new version accepts mail only after a restore, as in a move between
// databases. src/api/backup/phase.rs explains moves.
//
// The checks are independent of each other: `checkWorkerIsOurs`, `checkObjectStays`, `checkFilesStay` and
// `checkHashSecrets`.
import { createHmac } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import { isReservation, isSealpost } from './api.ts';
import type { Turso } from './database.ts';
import { awaitsBackup, type DatabasePlan } from './database-plan.ts';
import { deployedFilePath } from './deployed-file.ts';
import { type Environment, OBJECT_CLASS } from './environment.ts';
import type { Facts, WorkerVersion } from './facts.ts';

/** Fails unless the Worker that wrangler would replace is this environment's own, or there is none. */
export function checkWorkerIsOurs(facts: Facts): void {
  const { environment, shell, running, domainOwner } = facts;
  const { name } = environment.config;
  const ciWorkerName = shell.WRANGLER_CI_OVERRIDE_NAME;
  if (ciWorkerName && ciWorkerName !== name)
    throw new Failure(`This build belongs to the Worker ${ciWorkerName} (WRANGLER_CI_OVERRIDE_NAME), and wrangler would replace that with ${name}. Nothing was uploaded.
Give ${environment.title} a build of its own, on a Worker named ${name}. docs/ci.md says how.`);
  // Without a terminal, wrangler moves a custom domain without asking.
  if (domainOwner && domainOwner !== name)
    throw new Failure(`${environment.variable('PUBLIC_URL')} belongs to the Worker ${domainOwner}, and ${name} would take it over. Nothing was uploaded.
Give Sealpost another domain in \`routes\` and PUBLIC_URL, or remove this one from ${domainOwner} first.`);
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
  // Without `bindings` there is no such Worker. A reservation is the empty Worker with which a first deployment begins.
  if (!bindings || isSealpost(bindings) || isReservation(bindings)) return false;
  // Workers Builds (Cloudflare's CI) and `wrangler secret put` create a Worker that has only secrets before the first
  // upload. It may be replaced.
  const isMadeForUs = shell.WRANGLER_CI_OVERRIDE_NAME || secretNames.includes('KEY_SECRETS');
  const hasOnlySecrets = bindings.every(({ type }) => type === 'secret_text');
  return !(isMadeForUs && hasOnlySecrets);
}

/** Whether the Worker seems to belong to another Sealpost project, which has chosen the same name or queue. */
function isOtherSealpost(running: WorkerVersion, { environment, saved, shell, isAddressNew }: Facts): boolean {
  const acceptsOurAdminToken = Boolean(running.databaseReport);
  // `saved` is what earlier deployments have recorded on this machine.
  const wasDeployedFromHere = saved.operatorToken && saved.workerUrl;
  if (acceptsOurAdminToken || wasDeployedFromHere) return false;
  const hasOtherQueue = running.vars.QUEUE_NAME !== environment.trimmedVariable('QUEUE_NAME');
  // A project that was never deployed cannot own a running Worker. The first `deploy` writes PUBLIC_URL into
  // wrangler.toml, so a missing one (`isAddressNew`) reveals such a project. Not so in Workers Builds, which discards
  // that edit after each build.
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
  // The Durable Object may go once the running Worker uses Turso and the mails have arrived there. They have not while
  // Turso is closed for a restore, or is empty and still awaits a backup.
  const isTursoReady = turso?.isOpen && (turso.hasMails || !awaitsBackup(startCondition));
  const areMailsAtTurso = running.database === environment.database && isTursoReady;
  if (areMailsAtTurso) return;
  // wrangler.toml can remove a class in two ways: by a migration after the last applied one, or in `exports`.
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
    throw new Failure(`wrangler.toml deletes or renames the class ${OBJECT_CLASS}, and with it the emails of ${environment.title}. Nothing was uploaded.
Remove that entry. It may come back once the emails have been restored into Turso.`);
}

/** Whether the mails that the new version takes over may have attachments in R2. */
export function mayHaveFiles({ environment, running, abandonFlag, turso }: Facts): boolean {
  // The new version's database is at Turso, and already has such mails.
  if (turso?.hasFiles) return true;
  const keepsDatabase = running?.database === environment.database;
  // The mails stay at Turso, where no files were found.
  if (keepsDatabase && turso) return false;
  // The database changes, and the user has chosen not to take over the old one's mails.
  if (!keepsDatabase && abandonFlag) return false;
  // Only the running Worker knows. If it could not be asked, assume that there are files if it has a bucket.
  return running?.databaseReport?.holdsFiles ?? Boolean(running?.filesAt);
}

/**
 * Called if `mayHaveFiles`. Fails if the upload removes the bucket. Also fails if it changes the files' bucket or
 * prefix (`filesAt`), unless the user has copied them, or a backup that is yet to be restored will bring them.
 */
export function checkFilesStay({ environment, running, saved }: Facts, { startCondition }: DatabasePlan): void {
  const currentLocation = running?.filesAt ?? saved.filesAt;
  const table = `[[${environment.table('r2_buckets')}]] with binding = "FILES"`;
  if (!environment.bucket)
    throw new Failure(
      `Emails in the database have files in R2, and wrangler.toml has no ${table}. Nothing was uploaded. Put it back, and ${environment.deployAgain}.`,
    );
  const wereCopied = saved.filesCopied === `${currentLocation} to ${environment.filesAt}`;
  const comeWithRestore = running?.database !== environment.database && awaitsBackup(startCondition);
  if (!currentLocation || currentLocation === environment.filesAt || wereCopied || comeWithRestore) return;
  throw new Failure(`Emails in the database have files in ${currentLocation}, and the Worker would look for them in ${environment.filesAt}. Nothing was uploaded.
Put the bucket and ENVIRONMENT back in wrangler.toml; or copy the files, and add "filesCopied": "${currentLocation} to ${environment.filesAt}" to ${deployedFilePath(environment)}. Then ${environment.deployAgain}.`);
}

const HARM =
  'With other secrets than the last Worker had, repeated requests are second emails, or suppressions do not hold';

/**
 * Stored idempotency keys are hashed with `KEY_SECRETS`, and addresses with `RECIPIENT_SECRET`. With other secrets, the
 * Worker would recognise neither a repeated request nor a suppressed (blocked) address. That can happen when a deleted
 * Worker is deployed again, because its mails are still in the database at Turso.
 *
 * Fails if the secrets in `upload` do not fit the newest mail, unless the user accepts that with `--leave-mails`.
 * Returns a warning for such an accepted mismatch, or for secrets whose values cannot be tested.
 */
export function checkHashSecrets(
  { environment, running, abandonFlag }: Facts,
  upload: Record<string, string>,
  turso: Turso,
): string[] {
  const mismatches = describeMismatches(upload, turso);
  if (mismatches.length > 0) {
    const fault = `newest email in ${environment.database} was recorded with ${mismatches.join(', and with ')}`;
    if (abandonFlag === 'leave-mails') return [`the ${fault}. ${HARM}`];
    throw new Failure(`The ${fault}. ${HARM}. Nothing was uploaded.
Pass that Worker's values: this copy may be from before a rotation, or another environment's.
If they are lost, or you have retired that secret since, \`${environment.deployCommand} --leave-mails\` gives up the keys and suppressions that depend on them. No email is deleted.`);
  }
  // These secrets may be wrong although no mismatch was found.
  const untested = ['KEY_SECRETS', 'RECIPIENT_SECRET'].filter((name) => {
    // A secret that is not uploaded cannot be read from Cloudflare. It is trusted only if a running Worker uses it.
    if (!upload[name]) return !running;
    // Of KEY_SECRETS, only the ids were compared, and the right id may come with a wrong value. RECIPIENT_SECRET is
    // tested by hashing the mail's address again, which requires that the address is stored.
    return name === 'KEY_SECRETS' || !turso.recipient;
  });
  if (untested.length === 0) return [];
  return [`the emails in ${environment.database} cannot confirm the value of ${untested.join(' and ')}. ${HARM}`];
}

/** Describes each secret with which the newest mail was recorded, and which the upload would replace. */
function describeMismatches(
  { KEY_SECRETS, RECIPIENT_SECRET }: Record<string, string>,
  { keyIds = [], recipient }: Turso,
): string[] {
  const mismatches = [];
  if (KEY_SECRETS !== undefined) {
    // KEY_SECRETS is a list of `id:secret`, and `keyIds` names the entries with which the mail was recorded.
    const entries = KEY_SECRETS.split(',');
    const missingIds = keyIds.filter((id) => !entries.some((entry) => entry.trim().startsWith(`${id}:`)));
    if (missingIds.length > 0) mismatches.push(`${missingIds.join(' and ')}, which this KEY_SECRETS lacks`);
  }
  if (RECIPIENT_SECRET && recipient && recipientHash(RECIPIENT_SECRET, recipient.address) !== recipient.hash)
    mismatches.push('another RECIPIENT_SECRET');
  return mismatches;
}

/** Computes the same hash as `recipient_hash` in src/mail/proof/keys/. It is stored, so it can never change. */
function recipientHash(secret: string, address: string): string {
  const mac = createHmac('sha256', Buffer.from(secret, 'base64'));
  // Each text is encoded as the tag `t`, its length in four bytes, and its bytes.
  for (const text of ['sealpost/recipient/1', address])
    mac.update('t').update(Buffer.byteLength(text).toString(16).padStart(8, '0'), 'hex').update(text);
  return mac.digest('hex');
}
