// Chooses the steps of a deployment, and describes each for the plan that `deploy` prints.
//
// An ordinary update saves the secrets, uploads the Worker and connects the providers' events. The other steps follow
// from comparing wrangler.toml (`environment`) with the deployed version (`running`).
//
// The Worker passes delivery events to the user's app over a service binding. If that app is not deployed yet, the
// binding is `deferred`: the Worker is uploaded without it, then the app is deployed, and then the Worker once more.
import { isReservation } from './api.ts';
import type { AppPlan } from './app/plan.ts';
import { type DatabasePlan, isFirstDeployment, variablesOf } from './database-plan.ts';
import type { Service } from './environment.ts';
import type { Facts } from './facts.ts';
import { runningEpoch } from './move.ts';
import { addedPlacement } from './placement.ts';
import type { Plan } from './plan.ts';
import type { SecretPlan } from './secret-plan.ts';
import { deployedFilePath } from './secrets.ts';
import { awaitsBackup } from './start-condition.ts';
import type { Step } from './steps.ts';

const APP_ACTIONS = {
  run: 'run `npm run deploy` for',
  ask: 'offer to run `npm run deploy` for',
  say: 'leave it to you to deploy',
};

export function chooseSteps(
  facts: Facts,
  secrets: SecretPlan,
  databasePlan: DatabasePlan,
  { deferred, pendingApp }: AppPlan,
): Plan['steps'] {
  const { environment, isAddressNew, queues, running, bindings } = facts;
  const { config, database } = environment;
  const missingQueues = environment.queueNames.filter((queue) => !queues.includes(queue)).join(', ');
  const deferredBindings = listOf(deferred, 'binding');
  const usesTurso = !environment.durableObjectBinding;
  const migration = `bring the schema of ${database} up to date`;
  // A wiped database must refuse mail until its backup is restored, and only the new version knows that. Creating the
  // tables before the upload would let the running version accept mail.
  const migratesLast = running?.database === database && awaitsBackup(databasePlan.startCondition);
  // A deferred binding is uploaded as a plain variable of the same name. If the running version has such a variable for
  // one of the app's event `handlers`, the events for that handler have piled up.
  const haveEventsWaited = environment.handlers.some(({ binding }) => running?.vars[binding]);

  const steps: Plan['steps'] = [];
  const add = (step: Step, description: string) => steps.push([step, description]);
  // If only the database's address seems to have changed, the new address might still lead to a copy.
  if (databasePlan.verifiesAddress)
    add('verify', `verify that ${database} is ${running?.database} itself, and stop if it is a copy`);
  if (isAddressNew) add('address', `write ${environment.variable('PUBLIC_URL')} into wrangler.toml as PUBLIC_URL`);
  if (usesTurso && !migratesLast) add('migrate', migration);
  add('secrets', describeSecrets(facts, secrets));
  // Queues without a Worker look as if it had been deleted with its mails. So a first deployment, which may be
  // interrupted, uploads an empty Worker (the reservation) before it creates them.
  if (isFirstDeployment(facts, databasePlan) && !isReservation(bindings))
    add('reserve', `reserve the name ${config.name} with an empty Worker`);
  if (missingQueues) add('queues', `create the queues ${missingQueues}`);
  // If the old database stayed open beside the new one, both could send the waiting mails.
  if (databasePlan.retireCondition) add('retire', `close ${running?.database} to this and all earlier versions`);
  add('upload', describeUpload(facts, databasePlan, deferred));
  if (usesTurso && migratesLast) add('migrate', migration);
  add('events', "connect the providers' events, unless they are connected");
  if (pendingApp) add('app', `${APP_ACTIONS[pendingApp.how]} the app ${pendingApp.worker}, which ${pendingApp.why}`);
  if (deferredBindings)
    add('bind', `upload ${config.name} again, with ${deferredBindings}, once ${listOf(deferred, 'service')} exists`);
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
  const names = Object.keys(config.keep_vars ? { ...config.vars } : { ...config.vars, ...running?.vars });
  // The variables that `deploy` sets itself are not the user's changes. Their names do not depend on the id.
  const setByDeploy = Object.keys(variablesOf(databasePlan, 'any id'));
  const changed = names.filter(
    (name) => !setByDeploy.includes(name) && (running?.vars[name] ?? '') !== (environment.trimmedVariable(name) ?? ''),
  );
  // The epoch is a number that grows with each change of database.
  const changesDatabase = databasePlan.epoch !== runningEpoch(facts);
  const region = addedPlacement(environment)?.region;
  const deferredBindings = listOf(deferred, 'binding');
  return joinClauses([
    `upload the Worker ${config.name}, with its mails in ${database}`,
    bucket?.bucket_name && `with the bucket ${bucket.bucket_name}, which is made if it is missing`,
    region && `placed in ${region}, since wrangler.toml has no [${environment.table('placement')}]`,
    deferredBindings &&
      `without the binding ${deferredBindings}, since there is no Worker ${listOf(deferred, 'service')} yet: its events wait`,
    running && changed.length > 0 && `this changes ${changed.join(', ')}`,
    changesDatabase && awaitsBackup(databasePlan.startCondition) && 'it is closed until that database has the backup',
  ]);
}

const joinClauses = (parts: unknown[]): string => parts.filter(Boolean).join('; ');

const listOf = (services: Service[], key: 'binding' | 'service'): string =>
  services.map((each) => each[key]).join(', ');
