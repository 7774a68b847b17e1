// Plans `sealpost deploy`: turns the facts that facts.ts has read into a list of steps, or throws if deploying is
// unsafe. It changes nothing, so `--dry-run` ends here, and steps.ts carries the steps out.
//
// The plan compares wrangler.toml (`environment`) with the version of the Worker that has the mails (`running`). The
// database is a Durable Object, or hosted at Turso. A closed database accepts and sends no mail.
//
// Each `check…` function throws if it finds a danger. Some also return warnings about lesser risks.
import { Failure } from '../lib/say.mjs';
import { checkSubdomain } from './address.ts';
import { type AppPlan, planApp } from './app/plan.ts';
import { isCi, isWorkersBuilds } from './ci.ts';
import { type DatabasePlan, isFirstDeployment, planDatabase } from './database-plan.ts';
import { addressStatus } from './deleted-worker.ts';
import type { Facts } from './facts.ts';
import { checkFilesStay, checkObjectStays, checkWorkerIsOurs, mayHaveFiles } from './guards.ts';
import { checkHashSecrets } from './hash-secrets.ts';
import { chooseSteps } from './plan-steps.ts';
import { versionWithMails } from './rollback.ts';
import { SecretPlan } from './secret-plan.ts';
import { deployedFilePath } from './secrets.ts';
import type { Settings } from './settings.ts';
import { awaitsBackup } from './start-condition.ts';
import type { Step } from './steps.ts';
import { tokenFindings } from './tokens/findings.ts';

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
export function makePlan(facts: Facts, settingsWith: SettingsParser): Plan {
  checkWorkerIsOurs(facts);
  // Usually the deployed version has the mails. But if they were moved to another database and the Worker was then
  // rolled back, a newer version has them. Planning from the deployed one would lose mails, or send some twice.
  return planTakeover({ ...facts, running: versionWithMails(facts) }, settingsWith);
}

/** Plans how the new version takes over from `facts.running`, if there is one. */
function planTakeover(facts: Facts, settingsWith: SettingsParser): Plan {
  const { environment, running, turso } = facts;
  checkSubdomain(environment, facts.subdomain);
  const app = planApp(facts);
  const secrets = new SecretPlan(facts, settingsWith({}));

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
  const tokenWarnings = checkTokens(facts, secrets);

  const warnings = [
    ...settingsWith(secrets.upload).warnings,
    ...tokenWarnings,
    ...secrets.warnings,
    ...hashWarnings,
    ...app.warnings,
    ...checkGeneratedSecrets(facts, secrets),
    ...takeoverWarnings(facts, databasePlan),
    ...leftBehindWarnings(facts, databasePlan),
  ];
  const steps = chooseSteps(facts, secrets, databasePlan, app);
  return { ...app, running, steps, warnings, secrets, databasePlan, hasFiles };
}

/** Fails, or returns warnings, if the new settings may widen the rights of a token by accident. */
function checkTokens({ environment, running, secretNames: deployedNames }: Facts, secrets: SecretPlan): string[] {
  const secretNames = [...deployedNames, ...Object.keys(secrets.upload)];
  const tokens = tokenFindings(environment, { runningVars: running?.vars, secretNames, listing: running?.listing });
  if (tokens.refusals.length > 0) throw new Failure(`${tokens.refusals.join('\n')}\nNothing was uploaded.`);
  return tokens.warnings;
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
      `PUBLIC_URL did not tell whether another Sealpost runs there (${health.error ?? health.status}). If one does, this one lacks its mails`,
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
  const closesOldDatabase = Boolean(retireCondition);
  const staysOpen = running.database !== environment.database && !closesOldDatabase;
  return staysOpen ? [`${running.database} is not closed, so a rollback would send its waiting mails`] : [];
}

/** Returns a sentence for the user if the database has, or will get, mails that were hashed with existing secrets. */
function describeEarlierMails(
  { environment, running, turso }: Facts,
  { startCondition, lossEvidence }: DatabasePlan,
): string | undefined {
  if (turso?.hasMails) return "The database has mails already. If it is another environment's, take a new one.";
  if (lossEvidence)
    return `${lossEvidence}. To give up any mails that it had, run \`${environment.deployCommand} --leave-mails\`.`;
  if (awaitsBackup(startCondition)) return 'The Worker waits for a backup.';
  return running?.usesDurableObject && running.database === environment.database
    ? "The Worker's Durable Object may have mails already."
    : undefined;
}
