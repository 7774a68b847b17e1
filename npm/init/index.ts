// `sealpost init` sets up a project: a folder with the wrangler.toml, families.toml and templates of a Sealpost Worker.
// It does one of three things:
//
// - By default, it creates a project in the current folder.
// - With `--in-app`, it creates one in mail/ of the user's app, and connects the two by a service binding.
// - In an existing project, `--env NAME` adds an environment, and `--in-app` adds whatever the app still lacks.
//
// All checks run before the first write, so a refused command changes nothing.
import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { senderFault } from '../deploy/settings.ts';
import { appAround, isProject, MAIL_FOLDER } from '../lib/folders.mjs';
import { project } from '../lib/paths.mjs';
import { Failure, say, sayPart } from '../lib/say.mjs';
import { projectConfig } from '../lib/wrangler.mjs';
import { openApp, type WorkerApp } from './app.ts';
import { Changes } from './changes.ts';
import { parseConfig, type RawConfig, readLeniently, readWrangler } from './config.ts';
import { connect } from './connect.ts';
import { createInApp, createStandalone, writeDevVariables } from './create.ts';
import { withEnvironment } from './environment.ts';
import { writeInStyle } from './linters.ts';
import { addSetupSteps, firstMailInstructions } from './next-steps.ts';
import type { Choices } from './template.ts';
import { textOf } from './text.ts';

export { linkStack } from '../link/index.ts';
export { servedWarnings } from './served.ts';

export async function init({
  'in-app': inApp,
  env,
  ...flagChoices
}: Choices & { 'in-app'?: string; env?: string }): Promise<void> {
  const currentFolder = process.cwd();
  const extendsProject = (inApp === 'true' || env) && isProject(project) && existsSync(projectConfig);
  const enclosingApp = extendsProject ? appAround(dirname(project)) : undefined;
  // `BINDING_APPS` marks a project that is connected to an app, which is then updated even without `--in-app`.
  const isConnected = extendsProject && readWrangler(projectConfig).vars?.BINDING_APPS && enclosingApp;
  const app = inApp === 'true' || isConnected ? openApp(enclosingApp ?? currentFolder) : undefined;
  const fault = flagChoices.from && senderFault(flagChoices.from);
  if (fault) throw new Failure(`--from ${fault}. Nothing was written.`);

  const changes = new Changes();
  // The project's folder. A new project in an app goes into mail/. An existing project, or a folder named by
  // SEALPOST_PROJECT, takes precedence: `project` has that path, and otherwise equals the current folder.
  const folder = extendsProject || project !== currentFolder ? project : join(currentFolder, MAIL_FOLDER);
  if (extendsProject) extendProject(env, flagChoices, app, changes);
  else if (app) await createInApp(folder, env, flagChoices, app, changes);
  else await createStandalone(currentFolder, env, flagChoices);
  if (app) {
    addSetupSteps(app, changes);
    // This writes the changes, and runs the app's formatters on them.
    await writeInStyle(app.folder, folder, changes);
  } else changes.write();
  if (extendsProject && changes.files.size === 0) say('Nothing was changed.');
  changes.printManualSteps();
  if (!app) say(`Next: npx sealpost ${extendsProject && env ? `deploy ${env}` : 'dev'}`);
  else if (extendsProject && env)
    say(`Next: restart the app's dev server. Only if you deploy its env.${env}, first run: npx sealpost deploy ${env}`);
  else say(firstMailInstructions(app));
}

/**
 * Adds the environment `staging` before `deploy staging`, if the project has no environments. A project in an app is
 * skipped, because the app also needs a binding, which `init --env` adds.
 */
export function addStaging(): void {
  const config = existsSync(projectConfig) && parseConfig(projectConfig, textOf(projectConfig));
  if (typeof config !== 'object' || config.env || config.vars?.BINDING_APPS) return;
  const changes = new Changes();
  extendProject('staging', {}, undefined, changes);
  changes.write();
}

/**
 * Writes `.dev.vars` after `build`. A fresh clone of an app lacks the file, and wrangler's test harness needs it. This
 * applies only to a project in an app whose database is the Durable Object, and so has no `DATABASE_URL`.
 */
export function completeClone(): void {
  const { vars } = readLeniently(projectConfig);
  if (vars?.BINDING_APPS && !vars.DATABASE_URL) writeDevVariables(project);
}

/** Adds the environment `env` to an existing project, and to the app whatever it lacks to use the project. */
function extendProject(
  env: string | undefined,
  flagChoices: Choices,
  app: WorkerApp | undefined,
  changes: Changes,
): void {
  const before = textOf(projectConfig);
  const text = env ? withEnvironment(before, env, flagChoices, app) : before;
  const flags = Object.keys(flagChoices).map((name) => `--${name}`);
  if (text !== before)
    changes.add(projectConfig, `the environment ${env}`, text.slice(before.length).trim(), () => text);
  else
    sayPart(
      'kept',
      `${relative('', projectConfig)}${flags.length > 0 ? `, so this has no effect: ${flags.join(' ')}` : ''}`,
    );
  if (app) connect(app, project, parseConfig(projectConfig, text) as RawConfig, changes);
}
