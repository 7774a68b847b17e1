// The steps of `deploy` that deploy the user's app after Sealpost's Worker, and then bind the Worker to it.
//
// The app calls the Worker to send mail, and the Worker calls the app to pass on delivery events, each over a service
// binding. A binding needs its target to exist, so the Worker is first uploaded without its bindings to a new app,
// which are `deferred`. All steps share the object `deploying`, and update it for those that follow.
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
 * Waits until the Worker is healthy, and then deploys the user's app, if one needs it (`pendingApp`). The app can then
 * send mail, but gets its delivery events only after `bindApp`.
 */
export async function deployPendingApp(deploying: Deploying): Promise<void> {
  await untilItWorks(deploying);
  const { pendingApp, app, api } = deploying;
  if (!pendingApp || !(await deployApp(deploying, pendingApp))) return;
  // The app's deploy script may succeed without giving the app its bindings. So refresh `app.workers`, from which
  // `findPendingApp` judges that. If the app is still pending, later steps tell the user how to deploy it.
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
  // Each upload carries its id in `DEPLOYMENT_ID`. Another id means that we would overwrite somebody else's upload.
  const bindings = await api.bindings(environment.workerName);
  if (bindings?.find(({ name }) => name === 'DEPLOYMENT_ID')?.text !== deploying.id)
    throw new Failure(`The Worker was uploaded, but somebody has replaced it since. Run \`${deployCommand}\` again.`);
  // A new id lets `pollHealth` tell this upload from the first.
  deploying.id = randomUUID();
  await uploadWithBucket(deploying, { vars: variablesOf(databasePlan, deploying.id) });
  sayPart('worker', `uploaded with ${deferred.map(({ binding }) => binding).join(', ')}`);
  await pollHealth(deploying);
}

/**
 * The Worker gives up on an event that it could not pass to the app for a day, so this retries those. A failure does
 * not stop the deployment: an alarm then asks an operator to retry them.
 */
export async function retryEvents({ environment, url, secrets }: Deploying): Promise<void> {
  const { status } = await requestWithTokens(`${url}/v1/webhook/retry`, adminTokens(secrets.nextFile), {
    note: 'deploy has bound the app',
  });
  const byHand = `those that have waited for more than a day need \`npx sealpost retry-events --env ${environment.title}\``;
  sayPart('events', status === 200 ? 'any that have waited for the app are on their way' : byHand);
}
