// Fits the limits in wrangler.toml to the account's plan at Cloudflare. A line that is lowered for the free plan keeps
// its former value in a comment, from which a paid plan gets it back.
import { sayPart } from '../lib/say.mjs';
import { Environment } from './environment.ts';
import type { Facts } from './facts.ts';
import type { Deploying } from './steps.ts';
import { commentAt, setValue, type TomlPath } from './toml.ts';

/**
 * The values for the free plan: mails in a queue batch, requests in an invocation, and a Durable Object's size. That
 * plan allows 10 ms of CPU time. A batch of 5 is small enough for the Durable Object to take it over.
 */
const FREE_MAX = { max_batch_size: 5, SUBREQUEST_BUDGET: 50, DATABASE_LIMIT_MB: 1_000 };
type Limit = keyof typeof FREE_MAX;

/** The default of `DATABASE_LIMIT_MB`. */
const PAID_DATABASE_MB = 10_000;

/** Deployed projects have this comment in their wrangler.toml, followed by the former value, so it must not change. */
const COMMENT = '# for the free plan; a paid one allows';

/** A place in wrangler.toml that sets a limit. */
interface Setting {
  limit: Limit;
  path: TomlPath;
  value: number;
  /** A variable may be a string or a number, and stays so. */
  isString: boolean;
}

/** An unset `DATABASE_LIMIT_MB` is listed with its default, which is too high for the free plan. */
function settingsOf(environment: Environment): Setting[] {
  const { queues, vars } = environment.config;
  const variable = (limit: Limit, unset: number): Setting => ({
    limit,
    path: environment.pathTo('vars', limit),
    value: Number(environment.trimmedVariable(limit) || unset),
    isString: typeof vars[limit] !== 'number',
  });
  return [
    ...queues.consumers.map(
      ({ max_batch_size: value = 0 }, at): Setting => ({
        limit: 'max_batch_size',
        path: environment.pathTo('queues', 'consumers', String(at), 'max_batch_size'),
        value,
        isString: false,
      }),
    ),
    variable('SUBREQUEST_BUDGET', 0),
    ...(environment.durableObjectBinding ? [variable('DATABASE_LIMIT_MB', PAID_DATABASE_MB)] : []),
  ];
}

const limitsOf = (settings: Setting[]): Limit[] => [...new Set(settings.map(({ limit }) => limit))];

const isTooHigh = ({ limit, value }: Setting): boolean => value > FREE_MAX[limit];

const hasFreeValue = ({ limit, value }: Setting): boolean => value === FREE_MAX[limit];

/** The value from before the free plan, if the setting's comment has one. */
function paidValueOf({ path }: Setting): number | undefined {
  const digits = new RegExp(`^${COMMENT} ([\\d_]+)$`).exec(commentAt(path))?.[1];
  return digits ? Number(digits.replaceAll('_', '')) : undefined;
}

/** Whether `deploy` has lowered the setting, and nobody has changed its value since. */
const isLowered = (setting: Setting): boolean => hasFreeValue(setting) && paidValueOf(setting) !== undefined;

const write = ({ path, isString }: Setting, value: number, comment: string): boolean =>
  setValue(path, isString ? String(value) : value, comment);

export const findLoweredLimits = (environment: Environment): string[] =>
  limitsOf(settingsOf(environment).filter(isLowered));

const aboveFreePlan = (environment: Environment): Limit[] => limitsOf(settingsOf(environment).filter(isTooHigh));

const withFreeValues = (limits: Limit[]): string => limits.map((limit) => `${limit} to ${FREE_MAX[limit]}`).join(', ');

type LimitFacts = Pick<Facts, 'environment' | 'cloudflarePlan' | 'loweredLimits'>;

/** Describes the edit of wrangler.toml that the plan calls for, if any. */
export function describeFitting({ environment, cloudflarePlan, loweredLimits }: LimitFacts): string | undefined {
  if (cloudflarePlan === 'paid' && loweredLimits.length > 0)
    return `give ${loweredLimits.join(', ')} in wrangler.toml the values from before the free plan`;
  const tooHigh = cloudflarePlan === 'free' ? aboveFreePlan(environment) : [];
  return tooHigh.length > 0 ? `lower ${withFreeValues(tooHigh)} in wrangler.toml, for the free plan` : undefined;
}

/** Warns a paid account of the free plan's values that `deploy` has not written. They may be wanted, so they stay. */
export function ownLimitWarnings({ environment, cloudflarePlan, loweredLimits }: LimitFacts): string[] {
  if (cloudflarePlan !== 'paid') return [];
  // The free plan's `SUBREQUEST_BUDGET` is also the default.
  return limitsOf(settingsOf(environment).filter(hasFreeValue))
    .filter((limit) => limit !== 'SUBREQUEST_BUDGET' && !loweredLimits.includes(limit))
    .map(
      (limit) =>
        `${limit} in wrangler.toml is ${FREE_MAX[limit]}, as for the free plan. The account is paid, so you can raise it ("Limits of the free plan" in docs/free-plan.md)`,
    );
}

/** Edits wrangler.toml, and describes the edit, if any. The file is read again, since an earlier step may have edited it. */
export function fitLimits(deploying: Deploying): string | undefined {
  const { cloudflarePlan } = deploying;
  const fit = cloudflarePlan && { free: lowerLimits, paid: restoreLimits }[cloudflarePlan];
  const edit = fit?.(new Environment(deploying.environment.name));
  if (edit) deploying.hasEditedConfig = true;
  return edit;
}

function lowerLimits(environment: Environment): string | undefined {
  const tooHigh = settingsOf(environment).filter(isTooHigh);
  // A setting in an inline table has no room for the comment, without which its value would be lost.
  const unwritten: Setting[] = [];
  for (const setting of tooHigh)
    if (!write(setting, FREE_MAX[setting.limit], `${COMMENT} ${paidValueOf(setting) ?? setting.value}`))
      unwritten.push(setting);
  const left = limitsOf(unwritten);
  const lowered = limitsOf(tooHigh).filter((limit) => !left.includes(limit));
  if (left.length > 0)
    sayPart(
      'warning',
      `the account is on Cloudflare's free plan: set ${withFreeValues(left)} in wrangler.toml, and ${environment.deployAgain}`,
    );
  return lowered.length > 0 ? `lowered ${withFreeValues(lowered)} in wrangler.toml, for the free plan` : undefined;
}

function restoreLimits(environment: Environment): string | undefined {
  const lowered = settingsOf(environment).filter(isLowered);
  if (lowered.length === 0) return undefined;
  for (const setting of lowered) write(setting, paidValueOf(setting) ?? setting.value, '');
  return `raised ${limitsOf(lowered).join(', ')} in wrangler.toml again, for the paid plan`;
}
