// Keeps an environment such as staging from mailing strangers, describes for `deploy` and `check` who can get its mail,
// and takes mail addresses apart.
import { isProductionName } from '../init/production.ts';
import { parseSettings } from '../lib/parser.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import type { Environment } from './environment.ts';
import type { Facts } from './facts.ts';

/**
 * Fails unless the environment is named as production, or says whom it mails. The Worker itself mails everybody by
 * default, so that no upgrade makes it drop mail.
 *
 * An environment has two names: that of its table in wrangler.toml, and `ENVIRONMENT`, which is all that the Worker
 * knows. Both must say production, because staging's variables are often a copy of production's.
 */
export function checkRecipients({ environment, running, secretNames }: Facts): void {
  const { name, title, config } = environment;
  const setting = (variable: string): string | undefined =>
    environment.trimmedVariable(variable) ?? (config.keep_vars ? running?.vars[variable] : undefined);
  const label = setting('ENVIRONMENT');
  // Without a label, the Worker's parser refuses the settings.
  if (!label || setting('ALLOWED_RECIPIENTS') === '*') return;
  const isProductionTable = name ? isProductionName(name) : !environment.isBesideProduction;
  const isRestricted =
    setting('ALLOWED_RECIPIENTS') !== undefined ||
    Boolean(setting('REDIRECT_TO')) ||
    ['ALLOWED_RECIPIENTS', 'REDIRECT_TO'].some((each) => secretNames.includes(each));
  if (isProductionName(label) ? isProductionTable : isRestricted) return;

  const isMislabelled = isProductionName(label);
  const problem = isMislabelled
    ? `${title} is not named as production, but its ENVIRONMENT is "${label}". Unless it is a production, change that to "${name || 'development'}".`
    : `${title} would email everybody, but its ENVIRONMENT, "${label}", is not named as production.`;
  if (isRestricted) throw new Failure(`${problem} Nothing was uploaded.`);
  const hint = isProductionTable ? ' If it is your production, correct a misspelt name, or take the last choice.' : '';
  throw new Failure(`${problem}${hint} Nothing was uploaded.
It ${isMislabelled ? 'also ' : ''}needs one of these ${environment.underVars}:
  ALLOWED_RECIPIENTS = "qa@example.com, @example.org"   # it emails only these
  REDIRECT_TO = "qa@example.com"                        # this address gets all its email
  ALLOWED_RECIPIENTS = "*"                              # it is a production, and emails everybody
Then ${environment.deployAgain}.`);
}

/**
 * Prints nothing if wrangler.toml sets neither `ALLOWED_RECIPIENTS` nor `REDIRECT_TO`. The Worker does not report them,
 * so they are only known to apply if the file `isDeployed`.
 */
export function sayWhoGetsMail(environment: Environment, { isDeployed }: { isDeployed: boolean }): void {
  const condition = isDeployed ? '' : 'if this wrangler.toml is deployed, ';
  // This line only repeats wrangler.toml, also in `check`.
  const report = (who: string) => sayPart('recipients', `${condition}${environment.title} ${who}`);
  if (environment.trimmedVariable('ALLOWED_RECIPIENTS') === '*') report('is a production, and emails everybody');
  const list = readAllowed(environment);
  if (!list) return;
  const { allowed, redirect } = list;
  const others = redirect ? `${redirect} takes the place of everybody else` : 'everybody else is left out';
  if (allowed) report(`emails only ${allowed}; ${others}`);
  else if (redirect) report(`sends all email to ${redirect}`);
  else report(`emails nobody yet. ${howToAllow(environment)}`);
}

export function emailsNobody(environment: Environment): boolean {
  const list = readAllowed(environment);
  return Boolean(list && !list.allowed && !list.redirect);
}

function readAllowed(environment: Environment): { allowed: string; redirect?: string | null } | undefined {
  const list = parseSettings(environment.config.vars).allowed;
  if (!list) return undefined;
  // An entry at the reserved domain `.invalid` is only a placeholder.
  const entries = [...list.addresses, ...list.domains.map((domain) => `@${domain}`)];
  return { allowed: entries.filter((entry) => !entry.endsWith('.invalid')).join(', '), redirect: list.redirectTo };
}

export function howToAllow(environment: Environment): string {
  return `Name addresses or @domains in ALLOWED_RECIPIENTS ${environment.underVars}, or set REDIRECT_TO there to your own address, and run \`${environment.deployCommand}\`.`;
}

/** The address of a mailbox such as `Ada <ada@example.org>`, in lower case. */
export function addressIn(mailbox: string): string {
  return (/<([^<>]*)>\s*$/.exec(mailbox)?.[1] ?? mailbox).trim().toLowerCase();
}

/** Returns `example.org` for `Ada <ada@example.org>`. */
export function domainOf(from: string): string {
  return from
    .replace(/.*@|>.*/g, '')
    .trim()
    .toLowerCase();
}
