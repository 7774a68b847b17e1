// The steps of `deploy` that act on a database. They share these inputs:
//
// - `running` is the version of the Worker that is being replaced. Its `databaseReport` was read before the first step.
// - `saved` has this machine's secrets from before the deployment, and `nextFile` those that it keeps afterwards.
//
// During a deployment, a request may reach either version. If it names a `deployment`, the other version refuses it.
import { randomUUID } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import { execute, migrateTurso } from './database.ts';
import { copyAdvice } from './move-refusal.ts';
import { adminTokens } from './secrets.ts';
import { startsEmpty } from './start-condition.ts';
import type { Deploying } from './steps.ts';
import { reasonOf, requestWithTokens } from './worker.ts';

/**
 * Proves that a changed DATABASE_URL leads to the same database, and not to a copy: the running Worker, which has the
 * old URL, must see a write made through the new one. The backup API serves as the test:
 *
 * 1. Through the new URL, store a made-up id as that of the backup in progress (the column `reading`).
 * 2. Ask the Worker for any page of that backup. It agrees only if it finds the id in its own database.
 * 3. Remove the id. After a crash, it expires by itself.
 */
export async function verifySameDatabase({
  environment,
  running,
  secrets: { nextFile },
  now,
}: Deploying): Promise<void> {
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
 * Migrates a Turso database. If the running version cannot use the new schema, it responds with 503 until the new
 * version is uploaded.
 */
export async function migrateDatabase({ environment, settings, secrets: { nextFile } }: Deploying): Promise<void> {
  nextFile.databaseCreatedAt = await migrateTurso(
    environment,
    settings.databaseUrl ?? '',
    nextFile.DATABASE_TOKEN ?? '',
  );
}

/**
 * Retires the old database before the Worker switches to another, so that a rollback cannot send its waiting mails
 * again. This has two effects:
 *
 * - The database is closed, unless `backup --close` has done that already. It then accepts and sends no mail.
 * - The move is recorded in it, so that any machine can finish it: the destination, the backup to restore there
 *   (`awaited`), and a number that grows with each change of database (`epoch`).
 */
export async function retireDatabase({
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

/**
 * After a failed upload, puts the old database back as it was. `unretire` removes the record of the move. A database
 * that the operator had closed before the deployment stays closed. If this may have failed, returns the reason.
 */
export async function undoRetirement({
  running,
  secrets,
  databasePlan,
}: Deploying): Promise<string | number | undefined> {
  const tokens = adminTokens(secrets.nextFile);
  const request = { epoch: databasePlan.epoch };
  const wasOpenBeforeDeploy = !running?.databaseReport?.isClosed;
  const runStep = (step: string) => requestWithTokens(`${running?.url}/v1/backup/${step}`, tokens, request);
  let response = await runStep('unretire');
  // This is tried even after an error, because only the response to `unretire` may have been lost.
  if (wasOpenBeforeDeploy) response = await runStep('reopen');
  return response.status === 200 ? undefined : reasonOf(response);
}

/**
 * Opens the new database if this deployment switches to it without a backup, as with `--leave-mails`. It may still be
 * closed from an earlier use, and no restore follows that would open it. The Worker agrees only if it is empty.
 */
export async function reopenIfStartsEmpty({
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
