// Deploys the user's own app, which sends mail through Sealpost, by running its `npm run deploy`. `sealpost deploy`
// does this after uploading Sealpost's Worker, if the app does not exist at Cloudflare yet or lacks its bindings.
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { settingName } from '../../lib/parser.mjs';
import { Failure, sayPart } from '../../lib/say.mjs';
import { isCi } from '../ci.ts';
import { agrees } from '../prompts.ts';
import type { Deploying } from '../steps.ts';
import type { PendingApp } from './pending.ts';

const COMMAND = 'npm run deploy';

/**
 * Returns whether the script was run. `worker` is the app's name at Cloudflare, `env` its Wrangler environment, and
 * `why` a reason such as "does not exist yet". `how` is the plan's choice: `run` the script, `ask` first, or leave it
 * to the user (`say`).
 */
export async function deployApp(
  { environment, api, app, shell }: Deploying,
  { worker, env, folder, why, how }: PendingApp,
): Promise<boolean> {
  const question = `The app ${worker} ${why}. Build and deploy it from this working copy, with \`${COMMAND}\`? That replaces whatever its addresses serve now.`;
  if (how === 'say' || (how === 'ask' && (isCi(shell) || !(await agrees(question))))) return false;
  const again = `\`${environment.deployCommand}\` goes on from here`;
  // The plan skips the question only for an app that does not exist. Check that again, so as not to overwrite one.
  if (how === 'run' && (await api.deployed(worker)))
    throw new Failure(
      `The Worker was uploaded, but somebody has deployed ${worker} since the plan was made, so the app was left alone. ${again}.`,
    );
  sayPart('app', `running \`${COMMAND}\``);
  // Set the environment and account explicitly: the app's .env files could name others, and a live app would be
  // replaced.
  const variables = { ...withoutSecrets(process.env), CLOUDFLARE_ENV: env, CLOUDFLARE_ACCOUNT_ID: app.accountId };
  // With `ignore-scripts`, npm would skip a build in `predeploy`. pending.ts has checked that the hooks only build and
  // deploy.
  const withHooks = { ...variables, npm_config_ignore_scripts: 'false' };
  const { status } = spawnSync(COMMAND, { shell: true, cwd: resolve(folder), env: withHooks, stdio: 'inherit' });
  if (status !== 0)
    throw new Failure(
      `The Worker was uploaded, but the app's \`${COMMAND}\` failed; the reason is above.\nNothing is lost: ${again}.`,
    );
  return true;
}

/** Removes Sealpost's secrets from the environment, because a build can put any variable into its bundle. */
function withoutSecrets(variables: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(variables).filter(
      ([name]) => !settingName(name).isSecret && !/^SEALPOST_\w*(TOKEN|SECRET)/.test(name),
    ),
  );
}
