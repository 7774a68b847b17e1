// Plans `sealpost deploy`: turns the facts that facts.ts has read into a list of steps, or throws if deploying is
// unsafe. It changes nothing, so `--dry-run` ends here, and steps.ts carries the steps out.
//
// The plan compares wrangler.toml (`environment`) with the version of the Worker that has the mails (`running`). The
// database is a Durable Object, or hosted at Turso. A closed database accepts and sends no mail.
//
// Each `check…` function throws if it finds a danger. Some also return warnings about lesser risks.
//
// Start at `makePlan`, which its checks follow. Then `chooseSteps` lists and describes the steps, and
// `versionWithMails` finds `running` after a rollback.
import { Failure } from '../lib/say.mjs';
import { checkSubdomain } from './address.ts';
import { isReservation } from './api.ts';
import { type AppPlan, describeAwaited, planApp } from './app/plan.ts';
import { isCi, isWorkersBuilds } from './ci.ts';
import {
  addressStatus,
  awaitsBackup,
  type DatabasePlan,
  isFirstDeployment,
  planDatabase,
  runningEpoch,
  variablesOf,
} from './database-plan.ts';
import { deployedFilePath } from './deployed-file.ts';
import type { Service } from './environment.ts';
import type { Facts, WorkerVersion } from './facts.ts';
import { checkFilesStay, checkHashSecrets, checkObjectStays, checkWorkerIsOurs, mayHaveFiles } from './guards.ts';
import { addedPlacement } from './placement.ts';
import { describeFitting, ownLimitWarnings } from './plan-limits.ts';
import { providersInUse } from './provider-setups.ts';
import { SecretPlan } from './secret-plan.ts';
import type { Settings } from './settings.ts';
import type { Step } from './steps.ts';
import { tokenFindings } from './tokens/findings.ts';
import { releaseMismatch } from './worker.ts';

const APPS_DATABASE =
  "DATABASE_URL names your app's database, to which this adds about 50 tables. The outbox does not need that: give Sealpost a database of its own, unless you mean to share one (docs/deployment.md)";

export interface Plan extends AppPlan {
  /** The version whose mails the new one takes over. */
  running: Facts['running'];
  /** The steps in order, each with the description that is printed. */
  steps: [Step, string][];
  warnings: string[];
  secrets: SecretPlan;
  databasePlan: DatabasePlan;
  /** Whether mails have files in R2, so that the Worker cannot go without its bucket. */
  hasFiles: boolean;
}

/** Parses the project's settings as the Worker would, given the secrets to upload. */
type SettingsParser = (secrets: Record<string, string>) => Settings;

/** Checks that deploying is safe, and returns the plan. */
export function makePlan(found: Facts, settingsWith: SettingsParser): Plan {
  checkWorkerIsOurs(found);
  // Usually the deployed version has the mails. But if they were moved to another database and the Worker was then
  // rolled back, a newer version has them. Planning from the deployed one would lose mails, or send some twice.
  const facts = { ...found, running: versionWithMails(found) };
  const { environment, running, turso } = facts;
  checkSubdomain(environment, facts.subdomain);
  const app = planApp(facts);
  const settings = settingsWith({});
  const secrets = new SecretPlan(facts, settings);

  if (facts.tursoFault) throw new Failure(facts.tursoFault);
  const databasePlan = planDatabase(facts);
  // The upload must neither delete the Durable Object with the mails, nor cut them off from their attachments.
  checkObjectStays(facts, databasePlan);
  const hasFiles = mayHaveFiles(facts);
  if (hasFiles) checkFilesStay(facts, databasePlan);

  // Stored mails are found by keyed hashes, so with new secrets a repeated request would become a second mail. Missing
  // secrets are therefore generated only if there are no earlier mails. Otherwise this throws, quoting the reason.
  const whyNoNewSecrets = describeEarlierMails(facts, databasePlan);
  secrets.addHashSecrets(whyNoNewSecrets);
  const hashWarnings = turso?.hasMails ? checkHashSecrets(facts, secrets.upload, turso) : [];
  // The new settings may widen the rights of a token by accident.
  const secretNames = [...facts.secretNames, ...Object.keys(secrets.upload)];
  const tokens = tokenFindings(environment, { runningVars: running?.vars, secretNames, listing: running?.listing });
  if (tokens.refusals.length > 0) throw new Failure(`${tokens.refusals.join('\n')}\nNothing was uploaded.`);

  const warnings = [
    ...settingsWith(secrets.upload).warnings,
    ...tokens.warnings,
    ...secrets.warnings,
    ...hashWarnings,
    ...app.warnings,
    ...(turso?.hasAppOutbox && !turso.createdAt ? [APPS_DATABASE] : []),
    ...ownLimitWarnings(facts),
    ...checkGeneratedSecrets(facts, secrets),
    ...takeoverWarnings(facts, databasePlan),
    ...leftBehindWarnings(facts, databasePlan),
  ];
  const steps = chooseSteps(facts, settings, secrets, databasePlan, app);
  return { ...app, running, steps, warnings, secrets, databasePlan, hasFiles };
}

/** Generated secrets are saved only in a local file. Fails where CI discards it, and returns a warning where it may. */
function checkGeneratedSecrets({ environment, shell }: Facts, secrets: SecretPlan): string[] {
  const generated = secrets.namesFrom('generated');
  if (!generated || !isCi(shell)) return [];
  if (isWorkersBuilds(shell))
    throw new Failure(`Workers Builds keeps no file, so nobody would have what is generated here: ${generated}. Nothing was uploaded.
Make them yourself, keep a copy, and add them to the build's secrets. docs/ci.md says how.`);
  return [
    `this looks like CI, and only ${deployedFilePath(environment)} will have ${generated}. Cloudflare does not show them again, and apps and restores need them: save that file, or pass your own (docs/ci.md)`,
  ];
}

/** Warns of what the new version does not take over from an earlier Worker or database. */
function takeoverWarnings(facts: Facts, databasePlan: DatabasePlan): string[] {
  const { running, turso, health } = facts;
  const { startCondition, lossEvidence } = databasePlan;
  const warnings = [];
  if (isFirstDeployment(facts, databasePlan) && addressStatus(health) === 'unknown')
    warnings.push(
      `PUBLIC_URL did not tell whether another Sealpost runs there (${health.error ?? health.status}). If one does, this one lacks its emails`,
    );
  // `lossEvidence` says why mails seem to be lost, for example because the database no longer has its tables.
  if (lossEvidence) warnings.push(`${lossEvidence}. So it stays closed until a backup is restored`);
  // A new Worker takes over existing mails. It gets "the first two tokens": one for an app, and one for an operator.
  if (!running && (turso?.hasMails || awaitsBackup(startCondition)))
    warnings.push(
      'the new Worker has only the first two tokens, even if those had been removed: add the others with their former names and rules',
    );
  return warnings;
}

/**
 * Warns if the old Worker or its database stays usable, although the user may expect it to be gone. That can happen
 * after renaming the Worker, or giving up the database with `--leave-mails` or `--await-backup` (`abandonFlag`).
 */
function leftBehindWarnings({ environment, running, abandonFlag }: Facts, { retireCondition }: DatabasePlan): string[] {
  if (!running) return [];
  if (running.name !== environment.workerName)
    return [`the Worker ${running.name} goes on running until you delete it`];
  if (!abandonFlag) return [];
  if (running.databaseReport?.move)
    return [`--${abandonFlag} has no effect in this run, which only finishes an earlier move`];
  // Only a database that is retired gets closed.
  const staysOpen = running.database !== environment.database && !retireCondition;
  return staysOpen ? [`${running.database} is not closed, so a rollback would send its waiting emails`] : [];
}

/** Returns a sentence for the user if the database has, or will get, mails that were hashed with existing secrets. */
function describeEarlierMails(
  { environment, running, turso }: Facts,
  { startCondition, lossEvidence }: DatabasePlan,
): string | undefined {
  if (turso?.hasMails) return "The database has emails already. If it is another environment's, take a new one.";
  if (lossEvidence)
    return `${lossEvidence}. To give up any emails that it had, run \`${environment.deployCommand} --leave-mails\`.`;
  if (awaitsBackup(startCondition)) return 'The Worker waits for a backup.';
  return running?.usesDurableObject && running.database === environment.database
    ? "The Worker's Durable Object may have emails already."
    : undefined;
}

function describeApp({ how, worker, why, cf }: NonNullable<AppPlan['pendingApp']>): string {
  const run = `run \`${cf?.script ?? 'npm run deploy'}\` for`;
  const actions = { run, ask: `offer to ${run}`, say: 'leave it to you to deploy' };
  return `${actions[how]} the app ${worker}, which ${why}`;
}

/**
 * Chooses the steps, and describes each for the plan that `deploy` prints. An ordinary update saves the secrets,
 * uploads the Worker, connects the providers' events, and waits for the new version.
 *
 * The Worker passes delivery events to the user's app over a service binding. If its handler is not deployed, the
 * binding is `deferred`: the Worker is uploaded without it, then the app is deployed, and then the Worker once more.
 */
function chooseSteps(
  facts: Facts,
  settings: Settings,
  secrets: SecretPlan,
  databasePlan: DatabasePlan,
  { deferred, pendingApp }: AppPlan,
): Plan['steps'] {
  const { environment, isAddressNew, queues, running, bindings } = facts;
  const { config, database } = environment;
  const { eventsQueue, jurisdiction } = environment;
  const missingQueues = environment.queueNames
    .filter((queue) => !queues.includes(queue))
    .map((queue) => (queue === eventsQueue && jurisdiction ? `${queue} (in the jurisdiction ${jurisdiction})` : queue))
    .join(', ');
  const deferredBindings = bindingsOf(deferred);
  const usesTurso = !environment.durableObjectBinding;
  const migration = `bring the schema of ${database} up to date`;
  const keepsDatabase = running?.database === database;
  // A wiped database must refuse mail until its backup is restored, and only the new version knows that. Creating the
  // tables before the upload would let the running version accept mail.
  const { startCondition } = databasePlan;
  const migratesLast = keepsDatabase && awaitsBackup(startCondition) && startCondition !== running.vars.AWAITED_BACKUP;
  // The running version may refuse the new schema, so nothing comes between its migration and the upload.
  const migratesInUse = keepsDatabase && !migratesLast;
  // A deferred binding is uploaded as a plain variable of the same name. If the running version has such a variable for
  // one of the app's event `handlers`, the events for that handler have piled up.
  const haveEventsWaited = environment.handlers.some(({ binding }) => running?.vars[binding]);

  const steps: Plan['steps'] = [];
  const add = (step: Step, description: string) => steps.push([step, description]);
  // If only the database's address seems to have changed, the new address might still lead to a copy.
  if (databasePlan.verifiesAddress)
    add('verify', `verify that ${database} is ${running?.database} itself, and stop if it is a copy`);
  if (isAddressNew) add('address', `write ${environment.variable('PUBLIC_URL')} into wrangler.toml as PUBLIC_URL`);
  const fitting = describeFitting(facts);
  if (fitting) add('limits', fitting);
  if (usesTurso && !keepsDatabase) add('migrate', migration);
  add('secrets', describeSecrets(facts, secrets));
  // Queues without a Worker look as if it had been deleted with its mails. So a first deployment, which may be
  // interrupted, uploads an empty Worker (the reservation) before it creates them.
  if (isFirstDeployment(facts, databasePlan) && !isReservation(bindings))
    add('reserve', `reserve the name ${config.name} with an empty Worker`);
  if (missingQueues) add('queues', `create the queues ${missingQueues}`);
  // If the old database stayed open beside the new one, both could send the waiting mails.
  if (databasePlan.retireCondition) add('retire', `close ${running?.database} to this and all earlier versions`);
  const gap = releaseMismatch(environment, facts.health) && 'from then until the upload, apps may get 503';
  if (usesTurso && migratesInUse) add('migrateInUse', joinClauses([migration, gap]));
  add('upload', describeUpload(facts, databasePlan, deferred));
  if (providersInUse(settings).some(({ afterUpload }) => afterUpload))
    add('events', "connect the providers' events, unless they are connected");
  add('wait', 'wait until the new version responds');
  if (usesTurso && migratesLast) add('migrate', migration);
  if (pendingApp) add('app', describeApp(pendingApp));
  if (deferredBindings)
    add('bind', `upload ${config.name} again, with ${deferredBindings}, once ${describeAwaited(deferred)}`);
  if (haveEventsWaited) add('retry', 'send the events that have waited for the app');
  return steps;
}

function describeSecrets({ environment, secretNames }: Facts, secrets: SecretPlan): string {
  const origins = {
    shell: 'from this shell',
    file: `from ${deployedFilePath(environment)}`,
    generated: 'newly generated',
  };
  const uploads = Object.entries(origins).flatMap(([origin, description]) => {
    const names = secrets.namesFrom(origin);
    return names ? `${names} ${description}` : [];
  });
  if (uploads.length === 0) return "keep the Worker's secrets";
  const replaced = secretNames
    .filter((name) => secrets.origins[name] && secrets.origins[name] !== 'generated')
    .join(', ');
  return `give the Worker ${joinClauses([...uploads, replaced && `this replaces its ${replaced}`])}`;
}

function describeUpload(facts: Facts, databasePlan: DatabasePlan, deferred: Service[]): string {
  const { environment, running } = facts;
  const { config, bucket, database } = environment;
  // Without `keep_vars`, an upload also removes the variables that wrangler.toml lacks.
  const names = Object.keys(config.keep_vars ? config.vars : { ...config.vars, ...running?.vars });
  // The variables that `deploy` sets itself are not the user's changes. Their names do not depend on the id.
  const setByDeploy = Object.keys(variablesOf(facts, databasePlan, 'any id'));
  const changed = names.filter(
    (name) => !setByDeploy.includes(name) && (running?.vars[name] ?? '') !== (environment.trimmedVariable(name) ?? ''),
  );
  // The epoch is a number that grows with each change of database.
  const changesDatabase = databasePlan.epoch !== runningEpoch(facts);
  const region = addedPlacement(environment)?.region;
  const deferredBindings = bindingsOf(deferred);
  return joinClauses([
    `upload the Worker ${config.name}, with its emails in ${database}`,
    environment.trimmedVariable('ALLOWED_RECIPIENTS') === '*' &&
      'as a production, which emails everybody, since ALLOWED_RECIPIENTS is "*"',
    bucket?.bucket_name && `with the bucket ${bucket.bucket_name}, which is made if it is missing`,
    region && `placed in ${region}, since wrangler.toml has no [${environment.table('placement')}]`,
    deferredBindings && `without the binding ${deferredBindings} until ${describeAwaited(deferred)}: its events wait`,
    running && changed.length > 0 && `this changes ${changed.join(', ')}`,
    changesDatabase && awaitsBackup(databasePlan.startCondition) && 'it is closed until that database has the backup',
  ]);
}

const joinClauses = (parts: unknown[]): string => parts.filter(Boolean).join('; ');

const bindingsOf = (services: Service[]): string => services.map(({ binding }) => binding).join(', ');

/**
 * Finds the version whose database has the mails, which is the version that `deploy` plans from.
 *
 * Usually the deployed version (`running`) is also the last upload (`newest`). If the two name different databases,
 * either somebody has rolled back after moving the mails (`newest` has them), or somebody has uploaded a branch without
 * deploying it (`running` has them).
 *
 * A closed database, which neither accepts nor sends mail, does not prove a move: `backup --close` alone closes it too
 * (see src/api/backup/phase.rs). The cases are:
 *
 *   The database of `running`                   `newest` was once deployed   `newest` may be a branch
 *   has_the_mails: open, or never replaced      running                      running
 *   moved: it names its replacement             newest                       running
 *   closed: for an unknown reason               newest                       fails
 *   unknown: it may be open or closed           fails                        fails
 */
export function versionWithMails({ environment, running, newest, health }: Facts): WorkerVersion | undefined {
  if (!running || !newest || newest.database === running.database) return running;
  const status = databaseStatus(running, health);
  if (status === 'has_the_mails') return running;
  // Only `deploy` changes these variables, so a new value proves that the newest version was once deployed. Their
  // absence proves nothing, because a deployed version may lack both.
  const wasOnceDeployed = ['DEPLOYMENT_ID', 'AWAITED_BACKUP'].some(
    (name) => newest.vars[name] && newest.vars[name] !== running.vars[name],
  );
  const isRolledBack = status !== 'unknown' && wasOnceDeployed;
  // A rollback does not undo the Durable Object migrations that Cloudflare has applied, so their tag is kept.
  if (isRolledBack) return { ...newest, migrationTag: running.migrationTag, isRolledBack };
  // The deployed version no longer has the mails, but its report tells the planner where they went.
  if (status === 'moved') return running;
  throw new Failure(`The deployed version has ${running.database}, which is closed or did not respond, and the newest version has ${newest.database}. Nothing was uploaded.
The wrong one would lack emails, or send some a second time. \`${environment.wrangler('deployments list')}\` shows which versions have run.
If the emails were moved and the Worker was rolled back, return to the last version that had them, and name its database in wrangler.toml:
  ${environment.wrangler('versions deploy')}
If they have never left ${running.database}, as after the upload of a branch, name that in wrangler.toml, and make a newer version, which gets no requests:
  ${environment.wrangler('versions upload')}
Then ${environment.deployAgain}.`);
}

function databaseStatus(
  { databaseReport, vars }: WorkerVersion,
  { body }: Facts['health'],
): 'has_the_mails' | 'moved' | 'closed' | 'unknown' {
  // `move` names the replacement, or is null if there is none.
  if (databaseReport?.move !== undefined) return databaseReport.move ? 'moved' : 'has_the_mails';
  // The report needs an admin's token. Without its `move`, only the problems in the public `/health` are known.
  const isThisVersion = (body.deployment ?? undefined) === vars.DEPLOYMENT_ID;
  if (!isThisVersion || !body.troubles) return 'unknown';
  if (body.troubles.includes('database_closed')) return 'closed';
  return body.troubles.some(mayHideClosedDatabase) ? 'unknown' : 'has_the_mails';
}

/** With a failing database or invalid settings, `/health` may be unable to see that the database is closed. */
const mayHideClosedDatabase = (trouble: string): boolean =>
  /^(database_|setting)/.test(trouble) && !trouble.startsWith('database_full');
