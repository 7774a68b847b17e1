// The last stage of `deploy`: carries out the steps that plan.ts has chosen. The command may crash after any step and
// be run again, so the comment on a step describes the state that it leaves.
//
// For example, generated secrets are written to this machine's `.sealpost/deployed.json` (`saved`) before the upload,
// so that a second run uses the same values. In every step, `running` is the previous version of the Worker.
import { randomUUID } from 'node:crypto';
import { Failure, sayPart } from '../lib/say.mjs';
import type { Account } from './account.ts';
import { writeAddress } from './address.ts';
import { type Api, RESERVATION } from './api.ts';
import { findPendingApp, howToDeploy } from './app/plan.ts';
import { deployApp } from './app/script.ts';
import { uploadWithBucket } from './bucket.ts';
import { execute, migrateTurso } from './database.ts';
import type { Facts } from './facts.ts';
import { pollHealth, untilItWorks } from './health.ts';
import { awaitsBackup } from './move.ts';
import { copyAdvice } from './move-refusal.ts';
import { type Plan, variablesOf } from './plan.ts';
import { providersInUse } from './provider-setups.ts';
import { createQueues } from './queues.ts';
import { adminTokens, writeDeployedFile } from './secrets.ts';
import type { Settings } from './settings.ts';
import { sha256 } from './tokens/token.ts';
import { reasonOf, requestWithTokens } from './worker.ts';

/** A deployment that is under way. */
export interface Deploying extends Facts, Plan {
  account: Account;
  api: Api;
  settings: Settings;
  /** The `DEPLOYMENT_ID` of its latest upload. */
  id: string;
  waitMs: number;
  /** Without `PUBLIC_URL`, it is empty until the upload. */
  url: string;
  /** Instructions for what the user still has to do at the providers. */
  manualSteps: string[];
}

export type Step = keyof typeof STEPS;

export const STEPS = {
  // Proves that a changed DATABASE_URL leads to the same database, and not to a copy. It writes a made-up backup id
  // through the new URL, and requests a page of that backup, of an arbitrary table, from the running Worker. The
  // request succeeds only if the Worker finds the id in its own database. After a crash, the id expires by itself.
  async verify({ environment, running, secrets: { saved }, now }) {
    const backup = `bkp_${randomUUID().replaceAll('-', '')}`;
    const update = (clauses: string) => execute(environment, saved.DATABASE_TOKEN, [`UPDATE outbox_backup ${clauses}`]);
    await update(`SET reading = '${backup}', read_at = ${now} WHERE reading IS NULL`);
    const page = { backup, table: 'relay_health', deployment: running?.state?.deployment };
    const response = await requestWithTokens(`${running?.url}/v1/backup/page`, adminTokens(saved), page);
    await update(`SET reading = NULL WHERE reading = '${backup}'`);
    if (response.status !== 200)
      throw new Failure(`${environment.database} may be a copy: the Worker did not see a test write to it (${reasonOf(response)}). Nothing was uploaded.
If it is the same database, run the command again while no backup is running.
${copyAdvice(environment.deployCommand)}`);
  },

  // Writes PUBLIC_URL into wrangler.toml.
  address: ({ environment }) => writeAddress(environment),

  // If the new schema is incompatible with the running version, that version responds with 503 until the upload.
  async migrate({ environment, settings, secrets: { saved } }) {
    saved.databaseCreatedAt = await migrateTurso(environment, settings.databaseUrl ?? '', saved.DATABASE_TOKEN ?? '');
  },

  // The secrets are saved before the upload, so the next run uses the same ones.
  async secrets(deploying) {
    const { environment, settings, secrets } = deploying;
    // Each provider in use may add a secret, such as its webhook's. That needs the Worker's address.
    for (const { beforeUpload } of settings.publicUrl ? providersInUse(settings) : []) await beforeUpload?.(deploying);
    writeDeployedFile(environment, secrets.saved);
  },

  // Uploads an empty, marked Worker under the project's name. After a crash, the mark shows any machine that the queues
  // of the next step belong to an unfinished first deployment.
  async reserve(deploying) {
    await requireUnchanged(deploying);
    await deploying.account.uploadReservation();
    deploying.bindings = [...(deploying.bindings ?? []), RESERVATION];
  },

  queues: createQueues,

  // When the mails move to another database, closes the old one, which then accepts and sends no mail. So that any
  // machine can finish the move, it also records the destination, the backup to restore there (`awaited`), and a number
  // that grows with each change of database (`epoch`).
  async retire({ environment, running, databasePlan: { epoch, awaited = null, retire }, saved }) {
    const request = {
      deployment: running?.state?.deployment,
      move: { epoch, to: environment.database, awaited },
      ...retire,
    };
    const response = await requestWithTokens(`${running?.url}/v1/backup/retire`, adminTokens(saved), request);
    if (response.status !== 200)
      throw new Failure(
        `The Worker did not give up its database (${reasonOf(response)}). Nothing was uploaded; run the command again.`,
      );
  },

  // From here on, the new version's variables at Cloudflare hold all that the next run needs.
  async upload(deploying) {
    const { secrets, databasePlan, running, id } = deploying;
    await requireUnchanged(deploying);
    const upload = { secrets: secrets.upload, vars: variablesOf(databasePlan, id), deferred: deploying.deferred };
    const hosts = await uploadWithBucket(deploying, upload).catch(async (error) => {
      if (databasePlan.retire) await undoRetirement(deploying);
      throw error;
    });
    deploying.url ||= `https://${hosts[0]}`;
    saveUpload(deploying);
    sayPart('worker', `uploaded${hosts.length > 0 ? ` to ${hosts.join(', ')}` : ''}`);
    // Wait for the new version to respond, whatever problems it reports.
    await pollHealth(deploying);
    const { awaited } = databasePlan;
    // A new `awaited` of the form `none_…` means that this version starts without the earlier mails.
    const startsEmpty = awaited && !awaitsBackup(awaited) && awaited !== running?.vars.AWAITED_BACKUP;
    // The database may still be closed from an earlier use. The Worker reopens it only if it is really empty.
    if (startsEmpty)
      await requestWithTokens(`${deploying.url}/v1/backup/reopen`, adminTokens(secrets.saved), { deployment: id });
  },

  // Connects each provider's delivery events, and collects instructions for whatever cannot be done automatically.
  async events(deploying) {
    for (const { afterUpload } of providersInUse(deploying.settings)) {
      const instructions = await afterUpload?.(deploying);
      if (instructions) deploying.manualSteps.push(instructions);
    }
  },

  // Deploys the user's app, if one needs it (`pendingApp`). The app can then send mail, but gets its delivery events
  // only after the step `bind`. The next run does not deploy it again.
  async app(deploying) {
    await untilItWorks(deploying);
    const { pendingApp, app, api } = deploying;
    if (!pendingApp || !(await deployApp(deploying, pendingApp))) return;
    // A script that succeeds does not prove that the deployed app has its bindings.
    app.workers[pendingApp.worker] = await api.deployed(pendingApp.worker);
    deploying.pendingApp = findPendingApp(deploying);
  },

  // Uploads the Worker again, with the bindings that were `deferred` until the app existed. Waiting events arrive at
  // their next attempt.
  async bind(deploying) {
    const { environment, api, databasePlan, pendingApp, deferred } = deploying;
    const { deployCommand } = environment;
    for (const { binding, service } of deferred) {
      if (await api.deployed(service)) continue;
      const remedy =
        pendingApp?.worker === service
          ? howToDeploy(pendingApp)
          : 'Deploy that app, or correct its name in wrangler.toml.';
      throw new Failure(
        `The Worker was uploaded, but without ${binding}, since Cloudflare has no Worker ${service}. Its events wait. ${remedy} Then run:\n  ${deployCommand}`,
      );
    }
    const bindings = await api.bindings(environment.workerName);
    if (bindings?.find(({ name }) => name === 'DEPLOYMENT_ID')?.text !== deploying.id)
      throw new Failure(`The Worker was uploaded, but somebody has replaced it since. Run \`${deployCommand}\` again.`);
    deploying.id = randomUUID();
    await uploadWithBucket(deploying, { vars: variablesOf(databasePlan, deploying.id) });
    sayPart('worker', `uploaded with ${deferred.map(({ binding }) => binding).join(', ')}`);
    await pollHealth(deploying);
  },

  // Retries the events that the Worker gave up after a day. If this is skipped, an alarm asks an operator to do it.
  async retry({ environment, url, secrets }) {
    const { status } = await requestWithTokens(`${url}/v1/webhook/retry`, adminTokens(secrets.saved), {
      note: 'deploy has bound the app',
    });
    const byHand = `those that have waited for more than a day need \`npx sealpost retry-events --env ${environment.title}\``;
    sayPart('events', status === 200 ? 'any that have waited for the app are on their way' : byHand);
  },
} satisfies Record<string, (deploying: Deploying) => unknown>;

/** After a failed upload, gives the previous version its database back, if it is certainly still deployed. */
async function undoRetirement(deploying: Deploying): Promise<void> {
  const { running, secrets, databasePlan } = deploying;
  if (!(await isUnchangedSincePlan(deploying).catch(() => false))) return;
  for (const step of running?.state?.isClosed ? ['unretire'] : ['unretire', 'reopen'])
    await requestWithTokens(`${running?.url}/v1/backup/${step}`, adminTokens(secrets.saved), {
      epoch: databasePlan.epoch,
    });
}

/** Records the upload in this machine's file, where later commands look for the Worker and its database. */
function saveUpload({ environment, url, secrets: { saved, hasSigningSecrets } }: Deploying): void {
  const { workerName, filesAt, database } = environment;
  Object.assign(saved, { workerUrl: url, worker: workerName, filesAt, database });
  if (hasSigningSecrets && saved.APP_WEBHOOK_SECRETS) saved.appWebhookSha256 = sha256(saved.APP_WEBHOOK_SECRETS);
  writeDeployedFile(environment, saved);
}

async function requireUnchanged(deploying: Deploying): Promise<void> {
  if (!(await isUnchangedSincePlan(deploying)))
    throw new Failure(
      'Somebody has changed the Worker since the plan was made. Nothing was uploaded; run the command again.',
    );
}

async function isUnchangedSincePlan({ api, environment, bindings }: Deploying): Promise<boolean> {
  const serialize = (all: Facts['bindings']): string => String(all?.map(({ name, text }) => `${name}=${text}`).sort());
  return serialize(await api.bindings(environment.workerName)) === serialize(bindings);
}
