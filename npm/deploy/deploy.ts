// `sealpost deploy`: reads the current state of Cloudflare, the Worker and this machine (the facts), makes a plan, and
// carries it out. It can be stopped and run again at any point.
//
// Two flags are for a new version whose database lacks the earlier mails. `--leave-mails` gives those mails up, and
// `--await-backup` makes the new version refuse mail until a backup of them is restored.
import { randomUUID } from 'node:crypto';
import { productionAmong } from '../init/production.ts';
import { servedWarnings } from '../init/served.ts';
import { compileProject } from '../lib/project.mjs';
import { Failure, say, sayPart } from '../lib/say.mjs';
import { Account } from './account.ts';
import { checkDomain, lacksAddress } from './address.ts';
import { askForAlarmUrl, requireAlarmUrl, setUpAlarms } from './alarms.ts';
import { isCi } from './ci.ts';
import { sayCloudflarePlan } from './cloudflare-plan.ts';
import { readTurso } from './database.ts';
import { writeDeployedFile } from './deployed-file.ts';
import { configuredSenders } from './dns/senders.ts';
import { findEnvironment, loadEnvFiles, refuseUnnamed } from './environment.ts';
import { type Facts, readFacts } from './facts.ts';
import { judgeLargeJob, largeJobOf } from './job-rows.ts';
import { noteDueSteps, printNextSteps, printStepsAfterFailure } from './next-steps.ts';
import { makePlan, type Plan } from './plan.ts';
import { promptForSecret } from './prompts.ts';
import { providerNames } from './provider-setups.ts';
import { checkRecipients } from './recipients.ts';
import { MissingSecret } from './secret-plan.ts';
import {
  checkNoSecretInVars,
  checkPlaceholders,
  checkSecretNames,
  checkVariableNames,
  checkWiring,
  readSettings,
} from './settings.ts';
import { type Deploying, STEPS } from './steps.ts';
import { countContents, estimateStoredMails } from './stored-mails.ts';
import { untilItWorks } from './upload.ts';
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
    // That message ends with the command to run next, which would otherwise deploy for real.
    if (options['dry-run'] === 'true' && error instanceof MissingSecret) error.message += ' --dry-run';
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
      `CLOUDFLARE_ENV is ${shellEnvironment}, and this would deploy ${environment.title}. Name the one that you mean, as in \`npx sealpost deploy ${shellEnvironment}\`.`,
    );
  // Without a name, a top level that is not production is only updated, never created. A placeholder for its address
  // shows without a login that it is new, except in CI, which may have discarded the address.
  const mayMeanProduction = !name && !environment.isProduction;
  if (mayMeanProduction && lacksAddress(environment) && !isCi(process.env)) refuseUnnamed('deploy');
  // Refuse secrets under `[vars]`, misspelt names, placeholders that are not filled in, and another environment's domain.
  checkNoSecretInVars(environment);
  checkVariableNames(environment);
  checkPlaceholders(environment);
  checkDomain(environment);
  // Check the queues and bindings now, so that a mistake in wrangler.toml is reported without a login. Before the first
  // deployment, `PUBLIC_URL` is still a placeholder, which `readFacts` fills in, so only the check after planning runs.
  if (!lacksAddress(environment)) checkWiring(environment, readSettings(environment));
  const account = new Account(environment);
  const abandonFlag = (['leave-mails', 'await-backup'] as const).find((each) => flags[each] === 'true');
  const isDryRun = flags['dry-run'] === 'true';
  const facts = await readFacts(environment, account, abandonFlag, isDryRun);
  if (mayMeanProduction) {
    if (!facts.running) refuseUnnamed('deploy');
    const production = productionAmong(environment.others().map((other) => other.name));
    sayPart(
      'warning',
      `${environment.workerName} is not production. For that, run \`npx sealpost deploy ${production}\``,
    );
  }
  checkRecipients(facts);
  // Report a network or firewall problem first, because it explains why planning may fail for lack of a response.
  const obstacle = obstacleOf(facts.health);
  if (obstacle) sayPart('warning', `the Worker's address ${obstacle}`);
  if (facts.planDoubt) sayPart(...facts.planDoubt);
  // This precedes the plan, which would advise closing the database for a move that cannot end.
  const job = largeJobOf(facts);
  const contents = job === 'move' ? await countContents(facts) : undefined;
  if (job) sayPart(...judgeLargeJob(facts, await estimateStoredMails(facts), contents));
  const plan = await planWithPrompts(facts);
  const settings = readSettings(environment);
  checkWiring(environment, settings);
  checkSecretNames(environment, [...facts.secretNames, ...Object.keys(plan.secrets.upload)]);

  for (const warning of plan.warnings) sayPart('warning', warning);
  // Creating a queue shows the account's plan for certain, so that step then says what the plan means.
  if (isDryRun || !plan.steps.some(([step]) => step === 'queues')) sayCloudflarePlan(facts, providerNames(settings));
  say(`\nThe plan for ${environment.title}:\n${plan.steps.map(([, what], at) => `${at + 1}. ${what}`).join('\n')}\n`);
  if (isDryRun)
    return say(
      `Nothing was changed. \`${environment.deployCommand}${abandonFlag ? ` --${abandonFlag}` : ''}\` carries it out.`,
    );
  const deploying = {
    ...facts,
    ...plan,
    account,
    api: await account.api(),
    settings,
    senders: configuredSenders(settings, compileProject().families),
    id: randomUUID(),
    waitMs: Number(wait) * 1_000,
    url: settings.publicUrl ?? '',
    manualSteps: [],
  };
  noteDueSteps(deploying);
  const troubles = await carryOut(deploying);
  printNextSteps(deploying, troubles, await setUpAlarms(deploying));
  writeDeployedFile(environment, { ...deploying.secrets.nextFile, addressSteps: undefined, secretSteps: undefined });
}

/** Runs the steps, and returns the problems that the new version reports. */
async function carryOut(deploying: Deploying): Promise<string[]> {
  try {
    for (const [step] of deploying.steps) await STEPS[step](deploying);
    return await untilItWorks(deploying);
  } catch (error) {
    printStepsAfterFailure(deploying);
    throw error;
  }
}

/** Makes the plan. On a terminal, it asks for each secret that is missing. */
async function planWithPrompts(facts: Facts): Promise<Plan> {
  const { environment, shell, saved } = facts;
  // These secrets key the hashes in the database. If the Worker lacks one, sample rows are read from Turso (the hosted
  // database), to test that the value to be uploaded fits them.
  const lacksSecret = ['KEY_SECRETS', 'RECIPIENT_SECRET'].some((name) => !facts.secretNames.includes(name));
  // Each round asks for one missing secret and plans again. That secret may be the database's token, so the database is
  // read in the first round that has one.
  for (;;) {
    const token = shell.DATABASE_TOKEN ?? saved.DATABASE_TOKEN;
    if (token && !facts.turso && !facts.tursoFault)
      Object.assign(facts, await readTurso(environment, token, lacksSecret));
    try {
      const plan = makePlan(facts, (secrets) => readSettings(environment, secrets, facts.secretNames));
      requireAlarmUrl(facts, plan.secrets);
      return plan;
    } catch (error) {
      if (!(error instanceof MissingSecret && process.stdin.isTTY)) throw error;
      const question = `${error.secret} (${error.source}): `;
      shell[error.secret] = await (error.secret === 'ALARM_URL'
        ? askForAlarmUrl(environment, question)
        : promptForSecret(question));
      if (!shell[error.secret]) throw error;
    }
  }
}
