// Prints the end of `deploy`'s output: warnings, where the tokens are, and what the user still has to do.
import { parseSettings } from '../lib/parser.mjs';
import { Failure, say, sayPart } from '../lib/say.mjs';
import { howToDeploy } from './app/pending.ts';
import { isCi } from './ci.ts';
import type { Environment } from './environment.ts';
import { appSteps } from './events.ts';
import { whoGetsMail } from './recipients.ts';
import { deployedFilePath } from './secrets.ts';
import { awaitsAnyBackup, awaitsBackup } from './start-condition.ts';
import type { Deploying } from './steps.ts';

/** `troubles` are the problems that the new version reports at `/health`. */
export function printNextSteps(deploying: Deploying, troubles: string[]): void {
  const { environment, manualSteps, databasePlan } = deploying;
  for (const trouble of troubles.filter((each) => each.endsWith('_without_token')))
    sayPart(
      'warning',
      `a name in wrangler.toml has no token (${trouble}). Compare it with \`npx sealpost token list --env ${environment.title}\``,
    );
  if (troubles.includes('database_full'))
    sayPart(
      'warning',
      'the database is nearly full, and may refuse or hold mail. See "A full database" in docs/runbook.md',
    );
  printTokenLocation(deploying, troubles);
  for (const steps of manualSteps) say(`\nLeft to do at the provider. ${steps}`);
  if (troubles.includes('database_closed') && awaitsBackup(databasePlan.startCondition)) printRestoreSteps(deploying);
  else printAppSteps(deploying);
}

/** App tokens from an environment variable take precedence over those that this machine has saved. */
const savedTokensApply = ({ nextFile, origins }: Deploying['secrets']) =>
  nextFile.producerToken && nextFile.operatorToken && origins.PRODUCER_TOKENS !== 'shell';

/** Lists the apps that send over a service binding, and so need no token. */
const boundAppsOf = ({ config }: Environment) => parseSettings(config.vars).boundApps.join(', ');

function printTokenLocation({ environment, secrets, running, shell }: Deploying, troubles: string[]): void {
  const tokens = boundAppsOf(environment)
    ? "Sealpost's own secrets and tokens"
    : 'The tokens of your app and of its operators';
  // Only a version that accepts this machine's admin token gives a report.
  const isUnconfirmed = running && !running.databaseReport;
  const uploadedKeys = 'KEY_SECRETS' in secrets.upload;
  // A first deployment that failed here and was finished elsewhere leaves secrets that the Worker never got.
  if (savedTokensApply(secrets) && isUnconfirmed && !uploadedKeys)
    say(
      `\nThe Worker has not confirmed the secrets in ${deployedFilePath(environment)}. Keep that file, and if another machine or CI has deployed this project, its secrets too.`,
    );
  else if (savedTokensApply(secrets))
    say(
      `\n${tokens} are in ${deployedFilePath(environment)}. Keep a copy in a safe place: Cloudflare does not show them again.`,
    );
  // `producer_door_closed` means that the Worker has no app token.
  else if (troubles.includes('producer_door_closed'))
    say(
      `\nNo app has a token yet. On any machine, run:\n  npx sealpost token add app --app --env ${environment.title}\n  npx sealpost token add admin --role admin --env ${environment.title}`,
    );
  else if (!isCi(shell))
    say(
      `\n${tokens} are with whoever deployed it first or added them. \`npx sealpost token add --env ${environment.title}\` makes more.`,
    );
}

/** The new version refuses mail until a backup is restored. */
function printRestoreSteps({ environment, running, databasePlan: { startCondition, lossEvidence } }: Deploying): void {
  const wasAlreadyWaiting = startCondition === running?.vars.AWAITED_BACKUP;
  const which = awaitsAnyBackup(startCondition) ? 'your newest backup' : 'the backup that closed the former database';
  const restore = `It takes no mail until ${which} is restored. With the name of that file, run:\n  npx sealpost restore --file mail.db --env ${environment.title}`;
  const leave = `To start empty, run \`${environment.deployCommand} --leave-mails\`: earlier suppressions are lost then, and repeated requests are second mails.`;
  // Fail if this run has discovered that mails were lost, or if the previous version already waited
  // for the same restore. Otherwise CI would report success for a Worker that refuses mail.
  if (awaitsAnyBackup(startCondition) && (lossEvidence || wasAlreadyWaiting))
    throw new Failure(`The Worker was uploaded, but lacks its earlier mails. ${restore}\n${leave}`);
  say(`\n${restore}`);
  if (wasAlreadyWaiting)
    say(
      `If you have put the former database back to give up the move, run this instead:\n  npx sealpost restore --reopen --env ${environment.title}`,
    );
}

function printAppSteps({ environment, secrets, url, pendingApp }: Deploying): void {
  const boundApps = boundAppsOf(environment);
  const recipientNotice = whoGetsMail(environment);
  if (recipientNotice) sayPart('recipients', recipientNotice);
  const key = savedTokensApply(secrets) ? `producerToken of ${deployedFilePath(environment)}` : "the app's token";
  if (boundApps)
    say(`\nNo token is needed for ${boundApps}: a binding to ${environment.workerName} is enough to send.`);
  else
    say(
      `\nAn app that uses Resend's SDK needs two settings: RESEND_BASE_URL is ${url}, and its RESEND_API_KEY is ${key}.`,
    );
  for (const { service, entrypoint = 'the default export' } of environment.handlers)
    say(`Events go to ${entrypoint} of ${service}, over a binding and without a secret.`);
  for (const endpoint of environment.webhooks) say(`\n${appSteps(environment, endpoint, secrets.hasSigningSecrets)}`);
  const retryNotice = environment.handlers.length > 0 ? ' Events that it cannot take are tried again for a day.' : '';
  if (pendingApp)
    say(`\nLeft to do: the app ${pendingApp.worker} ${pendingApp.why}.${retryNotice} ${howToDeploy(pendingApp)}`);
  say(`\nThen send a first mail through it:\n  ${environment.checkCommand}`);
}
