// `sealpost deploy`: reads the current state of Cloudflare, the Worker and this machine (the facts), makes a plan, and
// carries it out. It can be stopped and run again at any point.
//
// Two flags concern earlier mails: `--leave-mails` gives them up, and `--await-backup` makes the new version refuse
// mail until a backup is restored. `shell` holds the environment variables, and `saved` the secrets that this machine
// has saved.
import { randomUUID } from 'node:crypto';
import { servedWarnings } from '../init/served.ts';
import { parseSettings } from '../lib/parser.mjs';
import { Failure, say, sayPart } from '../lib/say.mjs';
import { Account } from './account.ts';
import { checkDomain, lacksAddress } from './address.ts';
import { howToDeploy } from './app/plan.ts';
import { readTurso } from './database.ts';
import { findEnvironment } from './environment.ts';
import { appSteps } from './events.ts';
import { type Facts, readFacts } from './facts.ts';
import { awaitsAnyBackup, awaitsBackup } from './move.ts';
import { makePlan, type Plan } from './plan.ts';
import { whoGetsMail } from './recipients.ts';
import { isCi, MissingSecret } from './secret-plan.ts';
import { deployedFilePath, promptForSecret } from './secrets.ts';
import { checkNoSecretInVars, checkPlaceholders, checkWiring, loadEnvFiles, readSettings } from './settings.ts';
import { type Deploying, STEPS, untilItWorks } from './steps.ts';
import { obstacleOf } from './worker.ts';

export async function deploy(options: Record<string, string>): Promise<void> {
  await planAndAct(options).catch((error) => {
    // Add the flag to any advice to run `deploy` again, or that run would accept mail into an empty database. After the
    // upload this is unnecessary, because the Worker itself then records that it waits for a backup.
    if (
      options['await-backup'] === 'true' &&
      error instanceof Failure &&
      !error.message.startsWith('The Worker was uploaded')
    )
      error.message = error.message.replace(/npx sealpost deploy( \w[\w-]*)?(?=`|$)/gm, '$& --await-backup');
    throw error;
  });
}

async function planAndAct({ environment: name = '', wait = '0', ...flags }: Record<string, string>): Promise<void> {
  const environment = findEnvironment(name);
  // These warn of settings in files that are not read, and of an app that would serve the project's secrets.
  for (const warning of [...loadEnvFiles(environment.name), ...servedWarnings()]) sayPart('warning', warning);
  const shellEnvironment = process.env.CLOUDFLARE_ENV?.trim();
  if (!name && shellEnvironment && !(shellEnvironment === 'production' && environment.isProduction))
    throw new Failure(
      `CLOUDFLARE_ENV is ${shellEnvironment}, and this would deploy production. Name the one that you mean, as in \`npx sealpost deploy ${shellEnvironment}\`.`,
    );
  // Refuse secrets under `[vars]`, placeholders that are not filled in, and another environment's domain.
  checkNoSecretInVars(environment);
  checkPlaceholders(environment);
  checkDomain(environment);
  // This early check reports mistakes in the project without needing a login.
  if (!lacksAddress(environment)) checkWiring(environment, readSettings(environment));
  const account = new Account(environment);
  const flag = (['leave-mails', 'await-backup'] as const).find((each) => flags[each] === 'true');
  const facts = await readFacts(environment, account, flag);
  // Report a network or firewall problem first, because it explains why planning may fail for lack of a response.
  const obstacle = obstacleOf(facts.health);
  if (obstacle) sayPart('warning', `the Worker's address ${obstacle}`);
  const plan = await planWithPrompts(facts);
  const settings = readSettings(environment);
  checkWiring(environment, settings);

  for (const warning of plan.warnings) sayPart('warning', warning);
  say(`\nThe plan for ${environment.title}:\n${plan.steps.map(([, what], at) => `${at + 1}. ${what}`).join('\n')}\n`);
  if (flags['dry-run'] === 'true')
    return say(`Nothing was changed. \`${environment.command('deploy')}${flag ? ` --${flag}` : ''}\` carries it out.`);
  const deploying = {
    ...facts,
    ...plan,
    account,
    settings,
    id: randomUUID(),
    waitMs: Number(wait) * 1_000,
    url: settings.publicUrl ?? '',
    manualSteps: [],
  };
  for (const [step] of plan.steps) await STEPS[step](deploying);
  const troubles = await untilItWorks(deploying);
  sayPart('worker', `the new version at ${deploying.url} responds, and reaches its database`);
  printNextSteps(deploying, troubles);
}

/** Makes the plan. On a terminal, it asks for each secret that is missing. */
async function planWithPrompts(facts: Facts): Promise<Plan> {
  const { environment, shell, saved } = facts;
  // These secrets key the hashes in the database. If the Worker lacks one, sample rows are read from Turso (the hosted
  // database), to test that the value to be uploaded fits them.
  const lacksSecret = ['KEY_SECRETS', 'RECIPIENT_SECRET'].some((name) => !facts.secretNames.includes(name));
  for (;;) {
    const token = shell.DATABASE_TOKEN ?? saved.DATABASE_TOKEN;
    if (token) facts.turso ??= await readTurso(environment, token, lacksSecret);
    try {
      return makePlan(facts, (secrets) => readSettings(environment, secrets, facts.secretNames));
    } catch (error) {
      if (!(error instanceof MissingSecret && process.stdin.isTTY)) throw error;
      shell[error.secret] = await promptForSecret(`${error.secret} (${error.source}): `);
      if (!shell[error.secret]) throw error;
    }
  }
}

/**
 * Prints where the tokens are and what is left to do. `troubles` are the problems that `/health` reported, of which
 * `producer_door_closed` means that no app has a token. `databasePlan.awaited` names the backup that the Worker waits for,
 * `running` is the previous version, and `pendingApp` is an app that still has to be deployed.
 */
function printNextSteps(
  { environment, secrets, databasePlan, running, shell, url, manualSteps, pendingApp }: Deploying,
  troubles: string[],
): void {
  const { saved } = secrets;
  const envFlag = `--env ${environment.title}`;
  // Whether this machine's saved tokens apply. App tokens from an environment variable take precedence over them.
  const hasTokens = saved.producerToken && saved.operatorToken && secrets.origins.PRODUCER_TOKENS !== 'shell';
  for (const trouble of troubles.filter((each) => each.endsWith('_without_token')))
    sayPart(
      'warning',
      `a name in wrangler.toml has no token (${trouble}). Compare it with \`npx sealpost token list ${envFlag}\``,
    );
  if (troubles.includes('database_full'))
    sayPart(
      'warning',
      'the database is nearly full, and may refuse or hold mail. See "A full database" in docs/runbook.md',
    );
  const boundApps = parseSettings(environment.config.vars).boundApps.join(', ');
  const tokens = boundApps ? "Sealpost's own secrets and tokens" : 'The tokens of your app and of its operators';
  // A first deployment that failed here and was finished elsewhere leaves secrets that the Worker never got.
  if (hasTokens && running && !running.state && !secrets.origins.KEY_SECRETS)
    say(
      `\nThe Worker has not confirmed the secrets in ${deployedFilePath(environment)}. Keep that file, and if another machine or CI has deployed this project, its secrets too.`,
    );
  else if (hasTokens)
    say(
      `\n${tokens} are in ${deployedFilePath(environment)}. Keep a copy in a safe place: Cloudflare does not show them again.`,
    );
  else if (troubles.includes('producer_door_closed'))
    say(
      `\nNo app has a token yet. On any machine, run:\n  npx sealpost token add app --app ${envFlag}\n  npx sealpost token add admin --role admin ${envFlag}`,
    );
  else if (!isCi(shell))
    say(
      `\n${tokens} are with whoever deployed it first or added them. \`npx sealpost token add ${envFlag}\` makes more.`,
    );
  for (const steps of manualSteps) say(`\nLeft to do at the provider. ${steps}`);
  if (troubles.includes('database_closed') && awaitsBackup(databasePlan.awaited)) {
    const which = awaitsAnyBackup(databasePlan.awaited)
      ? 'your newest backup'
      : 'the backup that closed the former database';
    const restore = `It takes no mail until ${which} is restored. With the name of that file, run:\n  npx sealpost restore --file mail.db ${envFlag}`;
    const leave = `To start empty, run \`${environment.command('deploy')} --leave-mails\`: earlier suppressions are lost then, and repeated requests are second mails.`;
    // Fail if this run has discovered that mails were lost (`databasePlan.loss`), or if the previous version already waited
    // for the same restore. Otherwise CI would report success for a Worker that refuses mail.
    if (
      awaitsAnyBackup(databasePlan.awaited) &&
      (databasePlan.loss || databasePlan.awaited === running?.vars.AWAITED_BACKUP)
    )
      throw new Failure(`The Worker was uploaded, but lacks its earlier mails. ${restore}\n${leave}`);
    say(`\n${restore}`);
    if (databasePlan.awaited === running?.vars.AWAITED_BACKUP)
      say(
        `If you have put the former database back to give up the move, run this instead:\n  npx sealpost restore --reopen ${envFlag}`,
      );
    return;
  }
  const recipientNotice = whoGetsMail(environment);
  if (recipientNotice) sayPart('recipients', recipientNotice);
  const key = hasTokens ? `producerToken of ${deployedFilePath(environment)}` : "the app's token";
  if (boundApps)
    say(`\nNo token is needed for ${boundApps}: a binding to ${environment.config.name} is enough to send.`);
  else
    say(
      `\nAn app that uses Resend's SDK needs two settings: RESEND_BASE_URL is ${url}, and its RESEND_API_KEY is ${key}.`,
    );
  for (const { service, entrypoint = 'the default export' } of environment.handlers)
    say(`Events go to ${entrypoint} of ${service}, over a binding and without a secret.`);
  for (const endpoint of environment.endpoints) say(`\n${appSteps(environment, endpoint, secrets.hasSigningSecrets)}`);
  const retryNotice = environment.handlers.length > 0 ? ' Events that it cannot take are tried again for a day.' : '';
  if (pendingApp)
    say(`\nLeft to do: the app ${pendingApp.worker} ${pendingApp.why}.${retryNotice} ${howToDeploy(pendingApp)}`);
  say(`\nThen send a first mail through it:\n  ${environment.command('check')}`);
}
