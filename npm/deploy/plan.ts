// Plans `sealpost deploy`: turns the facts that facts.ts has read into a list of steps, or throws if deploying is
// unsafe. It changes nothing, so `--dry-run` ends here, and steps.ts carries the steps out.
//
// The plan compares wrangler.toml (`environment`) with the deployed version (`running`). An ordinary update saves the
// secrets, uploads the Worker and connects the providers' events. A first deployment also reserves the Worker's name
// and creates its queues. Other steps prepare the database, which is a Durable Object or hosted at Turso, or deploy the
// user's app.
import { Failure } from '../lib/say.mjs';
import { checkSubdomain } from './address.ts';
import { isReservation } from './api.ts';
import { type AppPlan, planApp } from './app/plan.ts';
import { isCi, isWorkersBuilds } from './ci.ts';
import type { Service } from './environment.ts';
import type { Facts } from './facts.ts';
import { checkFilesStay, checkObjectStays, checkWorkerIsOurs } from './guards.ts';
import { checkHashSecrets } from './hash-secrets.ts';
import { awaitsBackup, type DatabasePlan, isAddressTaken, planDatabase } from './move.ts';
import { addedPlacement } from './placement.ts';
import { versionWithMails } from './rollback.ts';
import { SecretPlan } from './secret-plan.ts';
import { deployedFilePath } from './secrets.ts';
import type { Settings } from './settings.ts';
import type { Step } from './steps.ts';
import { tokenFindings } from './tokens/findings.ts';

export interface Plan extends AppPlan {
  /** The version whose mails the new one takes over. */
  running: Facts['running'];
  /** The steps in order, each with the description that is printed. */
  steps: [Step, string][];
  warnings: string[];
  secrets: SecretPlan;
  /**
   * The plan for the database: which backup the new version waits for (`awaited`), whether the old database is closed
   * for good (`retire`), and any evidence that mails were lost (`loss`). `epoch` grows with each change of database.
   */
  databasePlan: DatabasePlan;
  /** Whether mails have files in R2, so that the Worker cannot go without its bucket. */
  hasFiles: boolean;
}

/**
 * Checks that deploying is safe, and returns the plan. `settingsWith` parses the project's settings as the Worker
 * would, given the secrets to upload.
 */
export function makePlan(initialFacts: Facts, settingsWith: (secrets: Record<string, string>) => Settings): Plan {
  checkWorkerIsOurs(initialFacts);
  // After a rollback, the mails may be in the database of a newer version than the deployed one.
  const facts = { ...initialFacts, running: versionWithMails(initialFacts) };
  const { environment, running, shell, turso, health } = facts;
  checkSubdomain(environment, facts.subdomain);

  const app = planApp(facts);
  const secrets = new SecretPlan(facts, settingsWith({}));
  if (facts.tursoFault) throw new Failure(facts.tursoFault);
  const databasePlan = planDatabase(facts);
  // The upload must neither delete the Durable Object with the mails, nor cut them off from their attachments.
  checkObjectStays(facts, databasePlan);
  const hasFiles = checkFilesStay(facts, databasePlan);

  // Stored mails are found by keyed hashes, so the secrets for those hashes must stay the same once there are mails.
  secrets.addHashSecrets(describeEarlierMails(facts, databasePlan));
  if (turso?.hasMails) secrets.warnings.push(...checkHashSecrets(facts, secrets.upload, turso));

  // The new settings must not widen the rights of a token by accident.
  const secretNames = [...facts.secretNames, ...Object.keys(secrets.upload)];
  const tokens = tokenFindings(environment, { runningVars: running?.vars, secretNames, listing: running?.listing });
  if (tokens.refusals.length > 0) throw new Failure(`${tokens.refusals.join('\n')}\nNothing was uploaded.`);
  const warnings = [...settingsWith(secrets.upload).warnings, ...tokens.warnings, ...secrets.warnings, ...app.warnings];

  // Generated secrets are saved only in a local file, which CI may discard. Workers Builds is Cloudflare's own CI.
  const generated = secretNamesFrom(secrets, 'generated');
  if (generated && isWorkersBuilds(shell))
    throw new Failure(`Workers Builds keeps no file, so nobody would have what is generated here: ${generated}. Nothing was uploaded.
Make them yourself, keep a copy, and add them to the build's secrets. docs/ci.md says how.`);
  if (generated && isCi(shell))
    warnings.push(
      `this looks like CI, and only ${deployedFilePath(environment)} will have ${generated}. Cloudflare does not show them again, and apps and restores need them: save that file, or pass your own (docs/ci.md)`,
    );

  const isFirstDeployment = !running && !databasePlan.awaited && !turso?.hasMails;
  if (isFirstDeployment && isAddressTaken(health) === undefined)
    warnings.push(
      `PUBLIC_URL did not tell whether another Sealpost runs there (${health.error ?? health.status}). If one does, this one lacks its mails`,
    );
  warnings.push(...takeoverWarnings(facts, databasePlan));
  return {
    ...app,
    running,
    steps: stepsOf(facts, secrets, databasePlan, app, isFirstDeployment),
    warnings,
    secrets,
    databasePlan,
    hasFiles,
  };
}

/** Warns of what the new version does not take over from an earlier Worker or database. */
function takeoverWarnings(
  { environment, running, flag, turso }: Facts,
  { awaited, loss, retire }: DatabasePlan,
): string[] {
  const warnings = [];
  if (loss) warnings.push(`${loss}. So it stays closed until a backup is restored`);
  // A new Worker takes over existing mails. It gets "the first two tokens": one for an app, and one for an operator.
  if (!running && (turso?.hasMails || awaitsBackup(awaited)))
    warnings.push(
      'the new Worker has only the first two tokens, even if those had been removed: add the others with their former names and rules',
    );
  // `flag` is `--leave-mails` or `--await-backup`. Either one abandons the deployed version's database.
  if (running && running.name !== environment.workerName)
    warnings.push(`the Worker ${running.name} goes on running until you delete it`);
  else if (flag && running?.state?.move)
    warnings.push(`--${flag} has no effect in this run, which only finishes an earlier move`);
  else if (flag && running && running.database !== environment.database && !retire)
    warnings.push(`${running.database} is not closed, so a rollback would send its waiting mails`);
  return warnings;
}

/** Returns a sentence for the user if the database has, or will get, mails that were hashed with existing secrets. */
function describeEarlierMails(
  { environment, running, turso }: Facts,
  { awaited, loss }: DatabasePlan,
): string | undefined {
  if (turso?.hasMails) return "The database has mails already. If it is another environment's, take a new one.";
  if (loss) return `${loss}. To give up any mails that it had, run \`${environment.deployCommand} --leave-mails\`.`;
  if (awaitsBackup(awaited)) return 'The Worker waits for a backup.';
  return running?.isObject && running.database === environment.database
    ? "The Worker's Durable Object may have mails already."
    : undefined;
}

/** Lists the secrets whose values come from `origin`. */
function secretNamesFrom({ origins }: SecretPlan, origin: string): string {
  return Object.keys(origins)
    .filter((name) => origins[name] === origin)
    .join(', ');
}

const joinClauses = (parts: unknown[]): string => parts.filter(Boolean).join('; ');

const listOf = (services: Service[], key: 'binding' | 'service'): string =>
  services.map((each) => each[key]).join(', ');

function describeSecrets({ environment, secretNames }: Facts, secrets: SecretPlan): string {
  const origins = {
    shell: 'from this shell',
    file: `from ${deployedFilePath(environment)}`,
    generated: 'newly generated',
  };
  const uploads = Object.entries(origins).flatMap(([origin, description]) => {
    const names = secretNamesFrom(secrets, origin);
    return names ? `${names} ${description}` : [];
  });
  if (uploads.length === 0) return "keep the Worker's secrets";
  const replaced = secretNames
    .filter((name) => secrets.origins[name] && secrets.origins[name] !== 'generated')
    .join(', ');
  return `give the Worker ${joinClauses([...uploads, replaced && `this replaces its ${replaced}`])}`;
}

/** `deferred` are the bindings that this upload omits, because the app that they lead to is not deployed yet. */
function describeUpload({ environment, running }: Facts, databasePlan: DatabasePlan, deferred: Service[]): string {
  const { config, bucket, database } = environment;
  // Without `keep_vars`, an upload also removes the variables that wrangler.toml lacks.
  const names = Object.keys({ ...config.vars, ...(!config.keep_vars && running?.vars) });
  // The variables that `deploy` sets itself are not reported. Only their names matter here, so the id is empty.
  const changed = names.filter(
    (name) =>
      !(name in variablesOf(databasePlan, '')) &&
      (running?.vars[name] ?? '') !== (environment.trimmedVariable(name) ?? ''),
  );
  const changesDatabase = databasePlan.epoch !== Number(running?.vars.DATABASE_EPOCH ?? 0);
  const region = addedPlacement(environment)?.region;
  const deferredBindings = listOf(deferred, 'binding');
  return joinClauses([
    `upload the Worker ${config.name}, with its mails in ${database}`,
    bucket?.bucket_name && `with the bucket ${bucket.bucket_name}, which is made if it is missing`,
    region && `placed in ${region}, since wrangler.toml has no [${environment.table('placement')}]`,
    deferredBindings &&
      `without the binding ${deferredBindings}, since there is no Worker ${listOf(deferred, 'service')} yet: its events wait`,
    running && changed.length > 0 && `this changes ${changed.join(', ')}`,
    changesDatabase && awaitsBackup(databasePlan.awaited) && 'it is closed until that database has the backup',
  ]);
}

/** Lists the steps in order. A step whose description is false or empty is not needed, and is left out. */
function stepsOf(
  facts: Facts,
  secrets: SecretPlan,
  databasePlan: DatabasePlan,
  { deferred, pendingApp }: AppPlan,
  isFirstDeployment: boolean,
): Plan['steps'] {
  const { environment, isAddressNew, queues, running, bindings } = facts;
  const { config, database } = environment;
  const missingQueues = environment.queueNames.filter((queue) => !queues.includes(queue)).join(', ');
  const deferredBindings = listOf(deferred, 'binding');
  const migrate = !environment.object && `bring the schema of ${database} up to date`;
  // If the database was wiped, creating its tables before the upload would let the running version accept mail.
  const migratesLast = running?.database === database && awaitsBackup(databasePlan.awaited);
  const appActions = {
    run: 'run `npm run deploy` for',
    ask: 'offer to run `npm run deploy` for',
    say: 'leave it to you to deploy',
  };
  const steps: [Step, string | false | undefined][] = [
    [
      'verify',
      databasePlan.verifiesAddress &&
        `verify that ${database} is ${running?.database} itself, and stop if it is a copy`,
    ],
    ['address', isAddressNew && `write ${environment.variable('PUBLIC_URL')} into wrangler.toml as PUBLIC_URL`],
    ['migrate', !migratesLast && migrate],
    ['secrets', describeSecrets(facts, secrets)],
    [
      'reserve',
      isFirstDeployment && !isReservation(bindings) && `reserve the name ${config.name} with an empty Worker`,
    ],
    ['queues', missingQueues && `create the queues ${missingQueues}`],
    ['retire', databasePlan.retire && `close ${running?.database} to this and all earlier versions`],
    ['upload', describeUpload(facts, databasePlan, deferred)],
    ['migrate', migratesLast && migrate],
    ['events', "connect the providers' events, unless they are connected"],
    ['app', pendingApp && `${appActions[pendingApp.how]} the app ${pendingApp.worker}, which ${pendingApp.why}`],
    [
      'bind',
      deferredBindings &&
        `upload ${config.name} again, with ${deferredBindings}, once ${listOf(deferred, 'service')} exists`,
    ],
    [
      'retry',
      // A variable with a binding's name is the stand-in that an earlier upload left for a deferred binding.
      environment.handlers.some(({ binding }) => running?.vars[binding]) &&
        'send the events that have waited for the app',
    ],
  ];
  return steps.filter((step): step is [Step, string] => Boolean(step[1]));
}

/** The variables that an upload adds. The Worker treats an empty one as unset. */
export function variablesOf({ epoch, awaited = '' }: DatabasePlan, id: string): Record<string, string> {
  return { DEPLOYMENT_ID: id, DATABASE_EPOCH: String(epoch), AWAITED_BACKUP: awaited };
}
