// Validates the queues and bindings in wrangler.toml, and an environment's separation from the others, before `deploy`
// uploads anything.
import { type Environment, OBJECT_CLASS } from './environment.ts';
import { refusal, type Settings } from './settings.ts';
import { hostOf } from './url.ts';

/** Fails if the Worker would start but send no mail, or would share resources with another environment. */
export function checkWiring(environment: Environment, settings: Settings): void {
  const faults = bindingFaults(environment);
  const host = hostOf(settings.publicUrl);
  if (host.endsWith('.workers.dev') && !host.startsWith(`${environment.workerName}.`))
    faults.push(
      `PUBLIC_URL is the address of another Worker; this one's is https://${environment.workerName}.SUBDOMAIN.workers.dev`,
    );
  for (const other of environment.others()) faults.push(...sharedWith(environment, other));
  if (faults.length > 0) throw refusal(environment, faults);
}

function bindingFaults(environment: Environment): string[] {
  const { queues, triggers } = environment.config;
  const faults: string[] = [];
  for (const variable of ['QUEUE_NAME', 'DEAD_LETTER_QUEUE_NAME', 'EVENTS_QUEUE_NAME']) {
    const queue = environment.trimmedVariable(variable);
    if (queue && !environment.queueNames.includes(queue))
      faults.push(`${variable} names a queue that no [[${environment.table('queues.consumers')}]] reads`);
  }
  const mainQueue = environment.trimmedVariable('QUEUE_NAME');
  if (!queues.producers.some(({ binding, queue }) => binding === 'OUTBOX_QUEUE' && queue === mainQueue))
    faults.push(`[[${environment.table('queues.producers')}]] must bind OUTBOX_QUEUE to the queue in QUEUE_NAME`);
  const { durableObjectBinding, config } = environment;
  const isDeclared =
    config.exports?.[OBJECT_CLASS] ||
    config.migrations?.some((step) => step.new_sqlite_classes?.includes(OBJECT_CLASS));
  // With `script_name`, the class is declared by another Worker.
  if (
    durableObjectBinding &&
    (durableObjectBinding.class_name !== OBJECT_CLASS || !(isDeclared || durableObjectBinding.script_name))
  )
    faults.push(
      `the binding DATABASE needs class_name = "${OBJECT_CLASS}", and a [[migrations]] with new_sqlite_classes = ["${OBJECT_CLASS}"]`,
    );
  if (!triggers.crons?.length) faults.push('[triggers] needs crons = ["* * * * *"], or the relay never runs');
  return faults;
}

function sharedWith(environment: Environment, other: Environment): string[] {
  const shared = environment.queueNames.filter((queue) => other.queueNames.includes(queue));
  const faults = shared.map(
    (queue) => `the queue ${queue} belongs to ${other.title}, too: give each environment its own`,
  );
  if (environment.workerName === other.workerName)
    faults.push(
      `${other.title} has the same Worker name, ${other.workerName}, and would be replaced: give the one that is not deployed another \`name\``,
    );
  else if (environment.database === other.database) faults.push(sharedDatabase(environment, other));
  if (environment.filesAt && environment.filesAt === other.filesAt)
    faults.push(
      `${other.title} has the same bucket and the same ENVIRONMENT, and each Worker would delete the other's files: change one of the two`,
    );
  return faults;
}

/** The message for two environments that name the same database. */
export function sharedDatabase(environment: Environment, other: Environment): string {
  // The advice is to give the new database to a named environment, not to the top level.
  const second = environment.name ? environment : other;
  return `DATABASE_URL is the database of ${other.title}, too, and each Worker would send the other's mails. \`turso db create ${second.workerName}\` makes one for ${second.title}`;
}
