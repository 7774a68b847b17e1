// Waits after an upload until the new version of the Worker responds at `/health`. That response has the id of the
// upload (`deployment`), and the codes of the Worker's problems (`troubles`).
import { setTimeout as sleep } from 'node:timers/promises';
import { BOT_CHALLENGE } from '../lib/network.mjs';
import { Failure, sayPart } from '../lib/say.mjs';
import { isWorkersBuilds } from './ci.ts';
import { awaitsBackup } from './start-condition.ts';
import type { Deploying } from './steps.ts';
import { faultOf, type Health, type JsonResponse, requestJson } from './worker.ts';

/** Time between two requests to a Worker that does not respond yet. */
const POLL_MS = 2_000;

/** Waits until `/health` reports no fatal problem beyond those that the plan expects. Returns all its problems. */
export async function untilItWorks(deploying: Deploying): Promise<string[]> {
  const { url, databasePlan, shell } = deploying;
  const expected: string[] = [];
  // When the mails move to a new database, that stays closed until their backup has been restored into it.
  if (awaitsBackup(databasePlan.startCondition)) expected.push('database_closed');
  // Cloudflare's CI generates no tokens, so it is normal there that no app has one yet.
  if (isWorkersBuilds(shell)) expected.push('producer_door_closed');
  const { troubles = [] } = await pollHealth(deploying, (health) => faultOf(url, health, expected));
  return troubles;
}

/** Polls until the uploaded version responds and `faultIn` finds nothing. The previous one may respond for a while. */
export async function pollHealth(
  { environment, url, id, waitMs }: Deploying,
  faultIn?: (health: JsonResponse<Health>) => string | undefined,
): Promise<Partial<Health>> {
  for (let deadline = Date.now() + waitMs, attempts = 0; ; attempts += 1) {
    const health = await requestJson<Health>(`${url}/health`);
    const isNewVersion = health.body.deployment === id;
    const fault = isNewVersion ? faultIn?.(health) : explainOtherResponse(url, health);
    if (!fault) return health.body;
    // Once the new version responds, only database errors can be temporary, so other faults end the wait.
    const mayBeTemporary = /database_(ambiguous|statement_failed)|schema_mismatch/.test(String(health.body.troubles));
    if (Date.now() >= deadline || (isNewVersion && !mayBeTemporary))
      throw new Failure(
        `The Worker was uploaded, but ${fault}.\nThen ${environment.deployAgain}; --wait gives it more seconds.`,
      );
    if (attempts % 10 === 0)
      sayPart('worker', `waiting up to ${Math.ceil((deadline - Date.now()) / 1_000)} s for the new version at ${url}`);
    await sleep(POLL_MS);
  }
}

/** Explains a response to `/health` that did not come from the uploaded version. */
function explainOtherResponse(url: string, health: JsonResponse<Health>): string {
  const otherVersionFault = `another Sealpost responds at ${url}: the version before, which can take minutes to end, or another Worker, if PUBLIC_URL is wrong`;
  // A Sealpost with valid settings responds with a list of `troubles`, even if it is empty.
  if (health.body.troubles) return otherVersionFault;
  // Status 0 means that nothing responded, or that Cloudflare showed a bot challenge, which proves that DNS works.
  const isUnreachable = health.status === 0 && health.error !== BOT_CHALLENGE;
  const dnsHint = isUnreachable ? '. A new name can take some minutes to work' : '';
  return (faultOf(url, health) ?? otherVersionFault) + dnsHint;
}
