// The last stage of `deploy`: carries out the steps that plan.ts has chosen. The command may crash after any step and
// be run again, even on another machine. The plan has been printed, so a step prints only what that could not say.
//
// This machine keeps the secrets and a record of its last upload in `.sealpost/deployed.json`. The steps build that
// file's new content in `secrets.nextFile`, while `saved` has its content from before the deployment.
//
// `running` is the version of the Worker that is being replaced. Its `databaseReport` was read before the first step.
// During a deployment, a request may reach either version. If it names a `deployment`, the other version refuses it.
//
// Start at `STEPS`, which names the function of each step. The two steps that act on the old database,
// `verifySameDatabase` and `retireDatabase`, end the file.
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { Failure, sayPart } from '../lib/say.mjs';
import type { Account } from './account.ts';
import { writeAddress } from './address.ts';
import { type Api, deploymentIdOf, isReservation, RESERVATION } from './api.ts';
import { bindApp } from './app/bind.ts';
import { deployPendingApp, retryEvents } from './app/steps.ts';
import { execute, migrateDatabase } from './database.ts';
import { copyAdvice, isOpen, startsEmpty, variablesOf } from './database-plan.ts';
import { deployedFilePath, readDeployedFile, writeDeployedFile } from './deployed-file.ts';
import type { Sender } from './dns/senders.ts';
import type { Facts } from './facts.ts';
import type { Plan } from './plan.ts';
import { fitLimits } from './plan-limits.ts';
import { providersInUse } from './provider-setups.ts';
import { createQueues } from './queues.ts';
import { rereadWhile } from './reread.ts';
import type { Settings } from './settings.ts';
import { sha256 } from './tokens/token.ts';
import { type BucketOutcome, pollHealth, prepareBucket, uploadWithBucket } from './upload.ts';
import { adminTokens, readHealth, reasonOf, requestWithTokens } from './worker.ts';

/** A deployment that is under way. A step that changes a fact, such as `bindings`, updates it for the next steps. */
export interface Deploying extends Facts, Plan {
  account: Account;
  api: Api;
  settings: Settings;
  senders: Sender[];
  /** The `DEPLOYMENT_ID` of its latest upload. */
  id: string;
  waitMs: number;
  /** Without `PUBLIC_URL`, it is empty until the upload. */
  url: string;
  /** Instructions for what the user still has to do at the providers. */
  manualSteps: string[];
  /** Set if Resend did not give the Worker a webhook: says why, and what to do. */
  webhookRefusal?: string;
  /** Whether a step has changed wrangler.toml, which the user then has to commit. */
  hasEditedConfig?: true;
  /** Set once the bucket has been asked for. */
  bucketOutcome?: BucketOutcome;
  /** Set once the migration of the running version's database has begun. */
  hasMigratedInUse?: true;
}

export type Step = keyof typeof STEPS;

export const STEPS = {
  // Proves that a changed DATABASE_URL still leads to the same database.
  verify: verifySameDatabase,
  // Writes PUBLIC_URL into wrangler.toml.
  address: (deploying) => {
    writeAddress(deploying.environment);
    deploying.hasEditedConfig = true;
  },
  // Lowers the limits in wrangler.toml for Cloudflare's free plan, or raises them again.
  limits: fitLimits,
  migrate: migrateDatabase,
  secrets: saveSecrets,
  reserve: reserveName,
  queues: createQueues,
  // Before a move to another database, closes the old one so that no earlier version can send its mails again.
  retire: retireDatabase,
  migrateInUse,
  upload: uploadWorker,
  events: connectEvents,
  wait: awaitNewVersion,
  // The Worker passes events to the user's app through a binding, which is `deferred` while that app lacks its handler.
  // The last three steps deploy the app, upload the Worker with the binding, and retry the events that have waited.
  app: deployPendingApp,
  bind: bindApp,
  retry: (deploying) => deploying.deferred.length < deploying.environment.handlers.length && retryEvents(deploying),
} satisfies Record<string, (deploying: Deploying) => unknown>;

/** Saves the secrets on this machine before the upload, so that a run after a crash uses the same ones. */
async function saveSecrets(deploying: Deploying): Promise<void> {
  const { environment, settings, secrets, saved } = deploying;
  // Another run may have deployed while this one waited at a question. The file then has the only copy of its secrets.
  if (!isDeepStrictEqual(readDeployedFile(environment), saved))
    throw new Failure(
      `${deployedFilePath(environment)} has changed since the plan was made. Nothing was uploaded; run the command again.`,
    );
  // Each provider in use may add a secret, such as its webhook's. That needs the Worker's address.
  for (const { beforeUpload } of settings.publicUrl ? providersInUse(settings) : []) await beforeUpload?.(deploying);
  writeDeployedFile(environment, secrets.nextFile);
}

/**
 * Uploads an empty Worker, the reservation, before a first deployment creates its queues. Otherwise a crash would
 * leave queues without a Worker, and the next run would conclude that a Worker was deleted with its mails.
 */
async function reserveName(deploying: Deploying): Promise<void> {
  await requireUnchanged(deploying);
  await deploying.account.uploadReservation();
  deploying.bindings = [...(deploying.bindings ?? []), RESERVATION];
}

/**
 * Migrates the running version's database at Turso. That version may refuse the new schema until the upload replaces
 * it, so whatever could delay or stop the upload comes first.
 */
async function migrateInUse(deploying: Deploying): Promise<void> {
  await prepareBucket(deploying);
  await requireUnchanged(deploying);
  deploying.hasMigratedInUse = true;
  await migrateDatabase(deploying).catch((error) => failInGap(deploying, error));
}

/** Throws the error, with the way out if the running version has been left with a schema that it refuses. */
async function failInGap({ environment, url, hasMigratedInUse }: Deploying, error: unknown): Promise<never> {
  const troubles = hasMigratedInUse && (await readHealth(url)).body.troubles;
  if (error instanceof Failure && troubles?.includes('schema_mismatch'))
    error.message += `
The deployed Worker refuses the database's new schema. Until an upload succeeds, apps get 503 and stored emails wait, so ${environment.deployAgain} soon.
A rollback does not undo the schema. If you must give the upgrade up, see "Going back" in docs/upgrades.md.`;
  throw error;
}

/** Uploads the new version. From here on, its variables at Cloudflare hold all that the next run needs. */
async function uploadWorker(deploying: Deploying): Promise<void> {
  const { secrets, databasePlan, deferred, id } = deploying;
  const upload = { secrets: secrets.upload, vars: variablesOf(deploying, databasePlan, id), deferred };
  let hosts: string[];
  try {
    await requireUnchanged(deploying);
    hosts = await uploadWithBucket(deploying, upload);
  } catch (error) {
    if (databasePlan.retireCondition) await undoRetirement(deploying);
    return failInGap(deploying, error);
  }
  deploying.url ||= `https://${hosts[0]}`;
  saveUpload(deploying);
  sayPart('worker', `uploaded${hosts.length > 0 ? ` to ${hosts.join(', ')}` : ''}`);
}

/** Waits for the new version to respond, whatever problems it reports. */
async function awaitNewVersion(deploying: Deploying): Promise<void> {
  await pollHealth(deploying);
  await reopenIfStartsEmpty(deploying);
}

/**
 * Opens the new database if this deployment switches to it without a backup, as with `--leave-mails`. It may still be
 * closed from an earlier use, and no restore follows that would open it. The Worker agrees only if it is empty.
 */
async function reopenIfStartsEmpty({
  databasePlan: { startCondition },
  running,
  secrets,
  url,
  id,
}: Deploying): Promise<void> {
  // The start condition says which backup, if any, a version waits for. It is uploaded as AWAITED_BACKUP and later
  // deployments keep it, so only a new value means that this deployment made the switch.
  const isNewCondition = startCondition !== running?.vars.AWAITED_BACKUP;
  if (startsEmpty(startCondition) && isNewCondition)
    await requestWithTokens(`${url}/v1/backup/reopen`, adminTokens(secrets.nextFile), { deployment: id });
}

/**
 * After a failed upload, puts the retired database back as it was, so that the previous version can go on sending.
 * `unretire` removes the record of the move. A database that the operator had closed before the deployment stays
 * closed. Warns if this is not safe, or may have failed.
 */
async function undoRetirement(deploying: Deploying): Promise<void> {
  const {
    environment,
    running,
    secrets,
    databasePlan: { epoch },
  } = deploying;
  const warn = (reason: string | number) =>
    sayPart(
      'warning',
      `The Worker's database may still be closed (${reason}), so that apps get 503. \`${environment.checkCommand}\` says what to do.`,
    );
  // An upload that reports an error may still have arrived, so undoing is safe only if the Worker is unchanged.
  if (!(await isUnchangedSincePlan(deploying).catch(() => false)))
    return warn('Cloudflare did not confirm that the Worker is unchanged');
  const runStep = (step: string) =>
    requestWithTokens(`${running?.url}/v1/backup/${step}`, adminTokens(secrets.nextFile), { epoch });
  const wasOpenBeforeDeploy = isOpen(running);
  let response = await runStep('unretire');
  // This is tried even after an error, because only the response to `unretire` may have been lost.
  if (wasOpenBeforeDeploy) response = await runStep('reopen');
  if (response.status !== 200) warn(reasonOf(response));
}

/** Connects each provider's delivery events, and collects instructions for whatever cannot be done automatically. */
async function connectEvents(deploying: Deploying): Promise<void> {
  for (const { afterUpload } of providersInUse(deploying.settings)) {
    const instructions = (await afterUpload?.(deploying)) ?? [];
    deploying.manualSteps.push(...[instructions].flat());
  }
}

/** Records the upload in this machine's file, where later commands look for the Worker and its database. */
function saveUpload({ environment, url, secrets: { nextFile, hasSigningSecrets } }: Deploying): void {
  const { workerName, filesAt, database } = environment;
  // `filesAt` is the bucket and prefix of large attachments.
  Object.assign(nextFile, { workerUrl: url, worker: workerName, filesAt, database });
  // These secrets sign the events for the app. The hash tells the next run which ones this machine last uploaded.
  if (hasSigningSecrets && nextFile.APP_WEBHOOK_SECRETS)
    nextFile.appWebhookSha256 = sha256(nextFile.APP_WEBHOOK_SECRETS);
  writeDeployedFile(environment, nextFile);
}

async function requireUnchanged(deploying: Deploying): Promise<void> {
  if (!(await isUnchangedSincePlan(deploying)))
    throw new Failure(
      'Somebody has changed the Worker since the plan was made. Nothing was uploaded; run the command again.',
    );
}

/** Compares the Worker's bindings. They include `DEPLOYMENT_ID`, so another run's upload changes them. */
async function isUnchangedSincePlan({ api, environment, bindings }: Deploying): Promise<boolean> {
  const serialize = (all: Facts['bindings']): string => String(all?.map(({ name, text }) => `${name}=${text}`).sort());
  const lacksReservation = (found: Facts['bindings']) => isReservation(bindings) && !deploymentIdOf(found);
  const found = await rereadWhile(() => api.bindings(environment.workerName), lacksReservation);
  if (!found && lacksReservation(found))
    throw new Failure(
      `Cloudflare does not show the empty Worker ${environment.workerName} yet. In a minute, ${environment.deployAgain}.`,
    );
  return serialize(found) === serialize(bindings);
}

/**
 * Proves that a changed DATABASE_URL leads to the same database, and not to a copy: the running Worker, which has the
 * old URL, must see a write made through the new one. The backup API serves as the test:
 *
 * 1. Through the new URL, store a made-up id as that of the backup in progress (the column `reading`).
 * 2. Ask the Worker for any page of that backup. It agrees only if it finds the id in its own database.
 * 3. Remove the id. After a crash, it expires by itself.
 */
async function verifySameDatabase({ environment, running, secrets: { nextFile }, now }: Deploying): Promise<void> {
  const probeId = `bkp_${randomUUID().replaceAll('-', '')}`;
  const update = (clauses: string) =>
    execute(environment, nextFile.DATABASE_TOKEN, [`UPDATE outbox_backup ${clauses}`]);
  await update(`SET reading = '${probeId}', read_at = ${now} WHERE reading IS NULL`);
  const page = { backup: probeId, table: 'relay_health', deployment: running?.databaseReport?.deployment };
  const response = await requestWithTokens(`${running?.url}/v1/backup/page`, adminTokens(nextFile), page);
  await update(`SET reading = NULL WHERE reading = '${probeId}'`);
  if (response.status !== 200)
    throw new Failure(`${environment.database} may be a copy: the Worker did not see a test write to it (${reasonOf(response)}). Nothing was uploaded.
If it is the same database, run the command again while no backup is running.
${copyAdvice(environment.deployCommand)}`);
}

/**
 * Retires the old database before the Worker switches to another, so that a rollback cannot send its waiting mails
 * again. This has two effects:
 *
 * - The database is closed, unless `backup --close` has done that already. It then accepts and sends no mail.
 * - The move is recorded in it, so that any machine can finish it: the destination, the backup to restore there
 *   (`awaited`), and a number that grows with each change of database (`epoch`).
 */
async function retireDatabase({
  environment,
  running,
  databasePlan: { epoch, startCondition, retireCondition },
  saved,
}: Deploying): Promise<void> {
  const request = {
    deployment: running?.databaseReport?.deployment,
    move: { epoch, to: environment.database, awaited: startCondition ?? null },
    // What the plan relies on, if anything: that the database is still empty, or closed by a particular backup.
    ...retireCondition,
  };
  const response = await requestWithTokens(`${running?.url}/v1/backup/retire`, adminTokens(saved), request);
  if (response.status !== 200)
    throw new Failure(
      `The Worker did not give up its database (${reasonOf(response)}). Nothing was uploaded; run the command again.`,
    );
}
