// The steps of `deploy` that act on a database. `running` is the previous version of the Worker, and its
// `databaseReport` was read before the first step. `saved` has this machine's secrets from before the deployment, and
// `nextFile` those that it keeps afterwards.
import { randomUUID } from 'node:crypto';
import { Failure } from '../lib/say.mjs';
import { execute, migrateTurso } from './database.ts';
import { copyAdvice } from './move-refusal.ts';
import { adminTokens } from './secrets.ts';
import { startsEmpty } from './start-condition.ts';
import type { Deploying } from './steps.ts';
import { reasonOf, requestWithTokens } from './worker.ts';

/**
 * Proves that a changed DATABASE_URL leads to the same database, and not to a copy. It writes a made-up backup id
 * through the new URL, and requests a page of that backup, of an arbitrary table, from the running Worker. The
 * request succeeds only if the Worker finds the id in its own database. After a crash, the id expires by itself.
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

/** If the new schema is incompatible with the running version, that version responds with 503 until the upload. */
export async function migrateDatabase({ environment, settings, secrets: { nextFile } }: Deploying): Promise<void> {
  nextFile.databaseCreatedAt = await migrateTurso(
    environment,
    settings.databaseUrl ?? '',
    nextFile.DATABASE_TOKEN ?? '',
  );
}

/**
 * When the mails move to another database, closes the old one, which then accepts and sends no mail. So that any
 * machine can finish the move, it also records the destination, the backup to restore there, and a number
 * that grows with each change of database (`epoch`).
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
    ...retireCondition,
  };
  const response = await requestWithTokens(`${running?.url}/v1/backup/retire`, adminTokens(saved), request);
  if (response.status !== 200)
    throw new Failure(
      `The Worker did not give up its database (${reasonOf(response)}). Nothing was uploaded; run the command again.`,
    );
}

/** Gives the previous version its database back, and reopens it if it was the retirement that closed it. */
export async function undoRetirement({ running, secrets, databasePlan }: Deploying): Promise<void> {
  const wasClosedBeforeDeploy = running?.databaseReport?.isClosed;
  for (const step of wasClosedBeforeDeploy ? ['unretire'] : ['unretire', 'reopen'])
    await requestWithTokens(`${running?.url}/v1/backup/${step}`, adminTokens(secrets.nextFile), {
      epoch: databasePlan.epoch,
    });
}

/** The new database may still be closed from an earlier use. The Worker reopens it only if it is really empty. */
export async function reopenIfStartsEmpty({
  databasePlan: { startCondition },
  running,
  secrets,
  url,
  id,
}: Deploying): Promise<void> {
  const isInheritedCondition = startCondition === running?.vars.AWAITED_BACKUP;
  if (startsEmpty(startCondition) && !isInheritedCondition)
    await requestWithTokens(`${url}/v1/backup/reopen`, adminTokens(secrets.nextFile), { deployment: id });
}
