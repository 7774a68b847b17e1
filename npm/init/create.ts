// Creates the folder of a new Sealpost project for `sealpost init`, either on its own or inside an app.
//
// A project's "home" is the folder with its secrets: normally its .sealpost/, unless SEALPOST_HOME names another. If an
// app's dev server would serve that folder, the project gets an "outer home" under ~/.local/state/sealpost/.
import { appendFileSync, cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { giveOuterHome, hasOuterHome, homeOf } from '../lib/home.mjs';
import { dist, sealpostCommand, stackHome } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { say, sayPart } from '../lib/say.mjs';
import { loadSecrets } from '../lib/secrets.mjs';
import { readSettings, SES_EVENTS, workerVariables } from '../lib/settings.mjs';
import { writeEnvFile } from '../lib/wrangler.mjs';
import { appName, type WorkerApp } from './app.ts';
import type { Changes } from './changes.ts';
import { checkApp, checkFolder } from './checks.ts';
import { parseConfig, type RawConfig } from './config.ts';
import { connect } from './connect.ts';
import { withEnvironment } from './environment.ts';
import { whyNoHandler } from './handler.ts';
import { devEnvironment } from './next-steps.ts';
import { workspaceAround } from './packages.ts';
import { promptForChoices } from './questions.ts';
import { type Choices, type Names, wranglerToml } from './template.ts';
import { textOf } from './text.ts';

/** The project's .gitignore: generated files, secrets, and backups with the files that SQLite keeps beside them. */
const IGNORED = ['/build', '/.sealpost', '/.wrangler', '/node_modules', '/.dev.vars', '.env*', '*.db', '*.db-*'];

/** `env` is the environment that `--env` asks for. `flagChoices` has the questions that flags have answered. */
export async function createStandalone(folder: string, env: string | undefined, flagChoices: Choices): Promise<void> {
  checkFolder(folder);
  const choices = await promptForChoices(flagChoices);
  writeProject(folder, projectToml(choices, { worker: 'sealpost' }, env === undefined ? [] : [env]), choices);
  say('wrote wrangler.toml, families.toml and templates/.');
}

/** Writes the project into `folder`. Edits of the app's files are only planned, in `changes`. */
export async function createInApp(
  folder: string,
  env: string | undefined,
  flagChoices: Choices,
  app: WorkerApp,
  changes: Changes,
): Promise<void> {
  const name = appName(app.config.name);
  const worker = `${name}-mail`;
  checkApp(app, folder, worker);
  const choices = await promptForChoices({ database: 'cloudflare', ...flagChoices });

  // Mirror the app's env.production and the environment of its dev script.
  const environments = [app.config.env?.production && 'production', devEnvironment(app), env].filter(
    (each) => each !== undefined,
  );
  // The handler is the app's entrypoint for mail events. If none can be added, Sealpost gets no binding to the app.
  const noHandlerReason = whyNoHandler(app);
  const appWorker = noHandlerReason ? undefined : app.config.name;
  const text = projectToml(choices, { worker, apps: name, appWorker }, environments, app);
  const path = join(folder, 'wrangler.toml');
  mkdirSync(folder, { recursive: true });
  connect(app, { folder, config: parseConfig(path, text) as RawConfig }, changes);
  // Unless the app's wrangler file names its Worker, the name is a guess.
  if (!app.isNamed)
    changes.addManualStep(
      `Check that the app's Worker is called ${app.config.name}. If not, change that name in ${relative('', path)}.`,
    );

  // `connect` has planned the edits of the app. Only now is it known whether the app gets the Vite plugin that hides
  // the secrets.
  if (!hidesSecrets(app, changes)) giveOuterHome(folder);
  writeProject(folder, text, choices);
  sayPart('wrote', `${relative('', folder)}/: wrangler.toml for the Worker ${worker}, families.toml and templates/`);
  if (hasOuterHome(folder) && !process.env.SEALPOST_HOME)
    sayPart('secrets', `will be in ${homeOf(folder)}, where no dev server serves them`);
  if (noHandlerReason)
    sayPart(
      'events',
      `the app can send, but gets no handler for them, since ${noHandlerReason}. To add one, see node_modules/sealpost/docs/events.md.`,
    );
  const { code } = await run(process.execPath, [sealpostCommand, 'build'], { cwd: folder });
  if (code !== 0) changes.addManualStep("Write your families' types:", 'npx sealpost build');
}

/**
 * An app's dev server may serve any file in the app, including Sealpost's secrets. Sealpost's Vite plugin prevents
 * that, except in a monorepo, where the other apps' Vite servers serve the whole workspace too.
 */
function hidesSecrets(app: WorkerApp, changes: Changes): boolean {
  const willHavePlugin = app.hasSealpostPlugin || changes.files.has(app.viteConfig ?? '');
  return app.hasCloudflarePlugin && willHavePlugin && !workspaceAround(app.folder);
}

/** Generates wrangler.toml. Its top level is for production, unless that is one of the `environments`. */
function projectToml(
  choices: Choices,
  names: Omit<Names, 'environmentLabel'>,
  environments: string[],
  app?: WorkerApp,
): string {
  const environmentLabel = environments.includes('production') ? 'development' : 'production';
  let text = wranglerToml(choices, { ...names, environmentLabel });
  for (const env of environments) text = withEnvironment(text, env, {}, app);
  return text;
}

function writeProject(folder: string, toml: string, choices: Choices): void {
  updateGitignore(folder);
  cpSync(join(dist, 'starter'), folder, { recursive: true });
  writeFileSync(join(folder, 'wrangler.toml'), toml);
  if (choices.database === 'cloudflare') writeDevVariables(folder);
  if (choices.jurisdiction) printJurisdiction(choices);
}

function printJurisdiction({ jurisdiction, database, provider }: Choices): void {
  const usesDurableObject = database === 'cloudflare';
  const covered = [
    usesDurableObject ? 'the database' : [],
    'the bucket of large files',
    provider === 'cloudflare' ? "the queue of Cloudflare's mail events" : [],
  ];
  say(
    `The jurisdiction ${jurisdiction} holds for ${new Intl.ListFormat('en-GB').format(covered.flat())}, also in staging. It does not cover:`,
  );
  if (!usesDurableObject) say('  the database with your mails: choose its location when you create it at Turso');
  say(`  the provider, which gets every mail
  the Worker, which handles mails wherever Cloudflare runs it
  the log and the outbox's queues, which hold ids and codes
  your backups`);
}

/** Writes the `.dev.vars` that a plain `wrangler dev` needs: the local stack's secrets and local URLs. */
export function writeDevVariables(folder: string): void {
  const path = join(folder, '.dev.vars');
  const home = process.env.SEALPOST_HOME ? stackHome : join(folder, '.sealpost');
  // If the secrets are kept outside the app, write no copy that its dev server would serve.
  if (existsSync(path) || hasOuterHome(folder)) return;
  mkdirSync(home, { recursive: true, mode: 0o700 });
  // The three named variables are dropped: the database is the Durable Object, and wrangler.toml has the sender.
  const { DATABASE_URL, DATABASE_TOKEN, MAIL_FROM, ...variables } = workerVariables(
    readSettings({}),
    loadSecrets(home),
  );
  // `SES_EVENTS` lets the Worker accept the events of the simulated Amazon SES.
  writeEnvFile(path, { ...variables, ...SES_EVENTS });
  appendFileSync(
    path,
    '# For a plain `wrangler dev`; no deployment gets these. The tokens are in .sealpost/secrets.json.\n',
  );
}

/** Adds the missing lines of `IGNORED` to .gitignore. An existing `build` or `build/` counts as `/build`. */
function updateGitignore(folder: string): void {
  const path = join(folder, '.gitignore');
  const oldText = textOf(path);
  const lines = IGNORED.filter(
    (line) => !oldText.split(/\r?\n/).some((each) => each === line || `/${each.replaceAll('/', '')}` === line),
  );
  if (lines.length > 0) appendFileSync(path, `${oldText && !oldText.endsWith('\n') ? '\n' : ''}${lines.join('\n')}\n`);
}
