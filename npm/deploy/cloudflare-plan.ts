// Finds out whether the account is on Cloudflare's free plan, and words what follows from that.
//
// A token for Workers may not read the account's billing. But it may edit queues, and only a paid plan lets a queue keep
// its messages for more than a day. So `deploy` asks for that: here of an existing queue, and in queues.ts of a new one.
import { sayPart } from '../lib/say.mjs';
import type { Api, Queue, Reply } from './api.ts';
import type { Facts } from './facts.ts';

export type CloudflarePlan = 'free' | 'paid';

/** The longest that a queue keeps a message on each plan, in seconds. */
export const RETENTION_S = { paid: 1_209_600, free: 86_400 };

/** The API's code for a queue's setting that is out of bounds. */
const INVALID_QUEUE_SETTINGS = 100_128;

/** A line of output, as the arguments of `sayPart`. */
export type PlanLine = [part: 'plan' | 'warning', text: string];

type Versions = Pick<Facts, 'environment' | 'running' | 'newest'>;

/** The plan that an earlier deployment has found. Those who deploy with wrangler alone state it in wrangler.toml. */
function formerPlan({ environment, running, newest }: Versions): CloudflarePlan | undefined {
  // A change of a token or secret keeps the plan.
  return [running?.vars, newest?.vars, environment.config.vars]
    .map((vars) => vars?.CLOUDFLARE_PLAN)
    .find((plan) => plan === 'free' || plan === 'paid');
}

/** `queue` is the project's main queue, if it exists. A dry run sends no request, since the probe is a write. */
export async function readCloudflarePlan(
  api: Api,
  queue: Queue | undefined,
  versions: Versions & Partial<Pick<Facts, 'loweredLimits'>>,
  isDryRun: boolean,
): Promise<Pick<Facts, 'cloudflarePlan' | 'planDoubt'>> {
  // A deployment without `CLOUDFLARE_PLAN` shows the free plan only by the limits that were lowered for it.
  const former = formerPlan(versions) ?? (queue && versions.loweredLimits?.length ? 'free' : undefined);
  if (isDryRun) {
    const assumed = former ?? planAtCreation(queue);
    const outcome = assumed ? `assumes that it is still ${assumed}` : 'does not know its limits';
    return {
      cloudflarePlan: assumed,
      planDoubt: ['plan', `a dry run cannot ask Cloudflare for the account's plan, and ${outcome}`],
    };
  }
  // A first deployment finds the plan when it creates the queues, which is before the upload.
  if (!queue) return { cloudflarePlan: former };
  const { result, fault } = await probe(api, queue);
  if (result) return { cloudflarePlan: result };
  const { why = 'its response lacks that', remedy = 'Run the command again.' } = fault ?? {};
  const outcome = former
    ? `It still counts as ${former}`
    : "The Worker stays without a budget for the free plan's daily rows";
  return {
    cloudflarePlan: former,
    planDoubt: ['warning', `Cloudflare did not say which plan the account has (${why}). ${outcome}. ${remedy}`],
  };
}

function planAtCreation(queue: Queue | undefined): CloudflarePlan | undefined {
  const retentionS = queue?.settings?.message_retention_period;
  if (retentionS === undefined) return undefined;
  return retentionS > RETENTION_S.free ? 'paid' : 'free';
}

/**
 * Asks for a retention that needs a paid plan, and leaves the queue as it was. A long retention that the queue has
 * already is asked for again, because the team may have stopped paying.
 */
async function probe(api: Api, queue: Queue): Promise<Reply<CloudflarePlan>> {
  const presentS = queue.settings?.message_retention_period ?? RETENTION_S.paid;
  const askedS = presentS > RETENTION_S.free ? presentS : RETENTION_S.paid;
  const { result, fault } = await api.setRetention(queue, askedS);
  if (fault?.code === INVALID_QUEUE_SETTINGS) return { result: 'free' };
  if (!result) return { fault };
  // If this fails, the queue has the retention that a new one would get.
  if (askedS !== presentS) await api.setRetention(queue, presentS);
  // A request that was accepted without effect proves nothing.
  return (result.settings?.message_retention_period ?? askedS) === askedS ? { result: 'paid' } : {};
}

type PlanFacts = Versions & Pick<Facts, 'cloudflarePlan' | 'planDoubt'>;

/** Says what the plan means for this project. `deploy` calls it once, as soon as it knows the plan. */
export function sayCloudflarePlan(facts: PlanFacts, providers: string[]): void {
  for (const line of [...planLines(facts), ...paidPlanNeeds(facts, providers)]) sayPart(...line);
}

/** Names the free plan and its limits for this project's database, or their end. */
export function planLines(facts: PlanFacts): PlanLine[] {
  const { environment, running, cloudflarePlan } = facts;
  if (cloudflarePlan === 'paid' && running?.usesDurableObject && formerPlan(facts) === 'free')
    return [
      [
        'plan',
        "paid: the budget for the day's rows ends within five minutes of the upload, and the work that it held goes on",
      ],
    ];
  if (cloudflarePlan !== 'free') return [];
  const lines: PlanLine[] = [
    ['plan', `free. Workers Paid costs $5 a month: after changing to it, run \`${environment.deployCommand}\``],
  ];
  if (environment.durableObjectBinding)
    lines.push(
      [
        'plan',
        `the account may write 100,000 rows a day, and read 5 million. When they run short, housekeeping, retries of events, searches and bulk email give way to urgent email. See "The day's rows" in docs/free-plan.md`,
      ],
      ...sharingLines(facts),
    );
  return lines;
}

/**
 * What the project uses and the free plan does not allow. These are warnings on that plan. An account that only seems
 * to be paid, or whose plan is unknown, is told too.
 */
export function paidPlanNeeds(
  { environment, running, cloudflarePlan, planDoubt }: PlanFacts,
  providers: string[],
): PlanLine[] {
  if (cloudflarePlan === 'paid' && !planDoubt) return [];
  const needs = beyondFreePlan(providers, !environment.durableObjectBinding);
  const lines = needs.map((text): PlanLine => [cloudflarePlan === 'free' ? 'warning' : 'plan', text]);
  return running ? lines : [...lines, ['plan', OTHER_LIMITS]];
}

/** A sentence for each of these choices that needs Workers Paid, for `init` and `deploy`. */
export function beyondFreePlan(providers: string[], usesTurso: boolean): string[] {
  const needs = [];
  if (providers.includes('cloudflare'))
    needs.push(
      "on the free plan, Cloudflare Email Service reaches only your account's verified addresses. To email anybody else, use Workers Paid or another provider",
    );
  if (providers.includes('ses'))
    needs.push(`Amazon SES's delivery events need Workers Paid: they run ${OVER_CPU_TIME}. Sending fits the free plan`);
  if (usesTurso)
    needs.push(
      `a database at Turso needs Workers Paid: with it, all work runs ${OVER_CPU_TIME}. Use that plan ($5 a month), or the Durable Object ("Moving to the other database" in docs/backups.md)`,
    );
  return needs;
}

const OVER_CPU_TIME = "in the Worker, where the free plan's 10 ms of CPU time can make requests fail (error 1102)";
/** These depend on the app and on the account's other Workers, which `deploy` does not read. */
const OTHER_LIMITS =
  'you need Workers Paid for more than about 1,000 emails a day, for regular mailings, flows or files over 300 kB, or if the account has five cron triggers already (docs/free-plan.md)';

function sharingLines({ environment }: Versions): PlanLine[] {
  const sharers = environment
    .others()
    .filter((other) => other.durableObjectBinding && other.config.account_id === environment.config.account_id)
    .map(({ title }) => title);
  const text = `${[environment.title, ...sharers].join(' and ')} share these rows, but each counts only its own. A mailing or a restore in one can stop all email of another until 00:00 UTC`;
  return sharers.length > 0 ? [['plan', text]] : [];
}
