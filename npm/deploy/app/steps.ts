// The steps of `deploy` that deploy the user's app after Sealpost's Worker, and send it the events that have waited.
// Between the two, bind.ts binds the Worker to the app.
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { settingName } from '../../lib/parser.mjs';
import { Failure, sayPart } from '../../lib/say.mjs';
import { isCi } from '../ci.ts';
import { agrees } from '../prompts.ts';
import { rereadWhile } from '../reread.ts';
import type { Deploying } from '../steps.ts';
import { untilItWorks } from '../upload.ts';
import { adminTokens, requestWithTokens } from '../worker.ts';
import { refreshApp } from './bind.ts';

/**
 * Waits until the Worker is healthy, and then runs the deploy script of the user's app, if the plan and the user allow
 * that. The app can then send mail, but gets its delivery events only after `bindApp`.
 */
export async function deployPendingApp(deploying: Deploying): Promise<void> {
  await untilItWorks(deploying);
  const { environment, pendingApp, app, api, shell } = deploying;
  if (!pendingApp) return;
  const { worker, env, folder, why, how } = pendingApp;
  const command = pendingApp.cf?.script ?? 'npm run deploy';
  const question = `The app ${worker} ${why}. Build and deploy it from this working copy, with \`${command}\`? That replaces whatever its addresses serve now.`;
  if (how === 'say' || (how === 'ask' && (isCi(shell) || !(await agrees(question))))) return;
  const again = `\`${environment.deployCommand}\` goes on from here`;
  // The plan skips the question only for an app that does not exist. Check that again, so as not to overwrite one.
  if (how === 'run' && (await api.deployed(worker)))
    throw new Failure(
      `The Worker was uploaded, but somebody has deployed ${worker} since the plan was made, so the app was left alone. ${again}.`,
    );
  sayPart('app', `running \`${command}\``);
  // Sealpost's secrets are left out, because a build can put any variable into its bundle.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !settingName(name).isSecret && !/^SEALPOST_\w*(TOKEN|SECRET)/.test(name),
  );
  const variables = {
    ...Object.fromEntries(inherited),
    // The app's .env files could name another environment or account, and a live app would be replaced.
    CLOUDFLARE_ENV: env,
    CLOUDFLARE_ACCOUNT_ID: app.accountId,
    // Otherwise npm might skip a build in `predeploy`. The plan has checked that the hooks only build and deploy.
    npm_config_ignore_scripts: 'false',
  };
  const { status } = spawnSync(command, { shell: true, cwd: resolve(folder), env: variables, stdio: 'inherit' });
  // A script can fail after its upload, as for a refused cron trigger. The next plan would take that app as deployed.
  if (status !== 0)
    throw new Failure(
      `The Worker was uploaded, but the app's \`${command}\` failed; the reason is above.\nThe app may lack parts, such as its cron trigger, so fix that and deploy the app until it succeeds. Then ${again}.`,
    );
  // The script may succeed without giving the app its bindings. Later steps then tell the user how to deploy it.
  await rereadWhile(
    () => refreshApp(deploying, worker),
    (isPending) => isPending,
  );
}

/**
 * The Worker gives up on an event that it could not pass to the app for a day, so this retries those. A failure does
 * not stop the deployment: an alarm then asks an operator to retry them.
 */
export async function retryEvents({ environment, url, secrets }: Deploying): Promise<void> {
  const { status } = await requestWithTokens(`${url}/v1/webhook/retry`, adminTokens(secrets.nextFile), {
    note: 'deploy has bound the app',
  });
  const byHand = `those that have waited for more than a day need \`npx sealpost events retry --env ${environment.title}\``;
  sayPart('events', status === 200 ? 'any that have waited for the app are on their way' : byHand);
}
