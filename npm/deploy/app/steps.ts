// The steps of `deploy` that deploy the user's app after Sealpost's Worker, and then bind the Worker to it.
import { randomUUID } from 'node:crypto';
import { Failure, sayPart } from '../../lib/say.mjs';
import { uploadWithBucket } from '../bucket.ts';
import { variablesOf } from '../database-plan.ts';
import { pollHealth, untilItWorks } from '../health.ts';
import { adminTokens } from '../secrets.ts';
import type { Deploying } from '../steps.ts';
import { requestWithTokens } from '../worker.ts';
import { findPendingApp, howToDeploy } from './pending.ts';
import { deployApp } from './script.ts';

/**
 * Deploys the user's app, if one needs it (`pendingApp`). The app can then send mail, but gets its delivery events
 * only after `bindApp`. The next run does not deploy it again.
 */
export async function deployPendingApp(deploying: Deploying): Promise<void> {
  await untilItWorks(deploying);
  const { pendingApp, app, api } = deploying;
  if (!pendingApp || !(await deployApp(deploying, pendingApp))) return;
  // A script that succeeds does not prove that the deployed app has its bindings. So look again: `bindApp` and the
  // closing instructions tell the user about an app that is still pending.
  app.workers[pendingApp.worker] = await api.deployed(pendingApp.worker);
  deploying.pendingApp = findPendingApp(deploying);
}

/**
 * Uploads the Worker again, with the bindings that were `deferred` until the app existed. Waiting events arrive at
 * their next attempt.
 */
export async function bindApp(deploying: Deploying): Promise<void> {
  const { environment, api, databasePlan, pendingApp, deferred } = deploying;
  const { deployCommand } = environment;
  for (const { binding, service } of deferred) {
    if (await api.deployed(service)) continue;
    const remedy =
      pendingApp?.worker === service
        ? howToDeploy(pendingApp)
        : 'Deploy that app, or correct its name in wrangler.toml.';
    throw new Failure(
      `The Worker was uploaded, but without ${binding}, since Cloudflare has no Worker ${service}. Its events wait. ${remedy} Then run:\n  ${deployCommand}`,
    );
  }
  const bindings = await api.bindings(environment.workerName);
  if (bindings?.find(({ name }) => name === 'DEPLOYMENT_ID')?.text !== deploying.id)
    throw new Failure(`The Worker was uploaded, but somebody has replaced it since. Run \`${deployCommand}\` again.`);
  // A new id lets `pollHealth` tell this upload from the first.
  deploying.id = randomUUID();
  await uploadWithBucket(deploying, { vars: variablesOf(databasePlan, deploying.id) });
  sayPart('worker', `uploaded with ${deferred.map(({ binding }) => binding).join(', ')}`);
  await pollHealth(deploying);
}

/** Retries the events that the Worker gave up after a day. If this is skipped, an alarm asks an operator to do it. */
export async function retryEvents({ environment, url, secrets }: Deploying): Promise<void> {
  const { status } = await requestWithTokens(`${url}/v1/webhook/retry`, adminTokens(secrets.nextFile), {
    note: 'deploy has bound the app',
  });
  const byHand = `those that have waited for more than a day need \`npx sealpost retry-events --env ${environment.title}\``;
  sayPart('events', status === 200 ? 'any that have waited for the app are on their way' : byHand);
}
