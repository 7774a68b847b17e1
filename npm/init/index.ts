// `sealpost init` creates a project: a folder with the wrangler.toml, families.toml and templates of a Sealpost Worker.
// `--env` adds an environment to it. `--in-app` puts it inside an existing app, and connects the two by a service
// binding. All checks run before the first write, so a refused command changes nothing.
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { senderFault } from '../deploy/settings.ts';
import { appAround, isProject, MAIL_FOLDER } from '../lib/folders.mjs';
import { giveOuterHome, hasOuterHome, homeOf } from '../lib/home.mjs';
import { dist, project, sealpostCommand, stackHome } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { Failure, say, sayPart } from '../lib/say.mjs';
import { loadSecrets } from '../lib/secrets.mjs';
import { readSettings, SES_EVENTS, workerVariables } from '../lib/settings.mjs';
import { withVariables } from '../lib/shell.mjs';
import { projectConfig, writeEnvFile } from '../lib/wrangler.mjs';
import { Changes, textOf } from './changes.ts';
import { parseConfig, type RawConfig, readWrangler } from './config.ts';
import { appName, bindingIn, connect, environmentsOf, openApp, type WorkerApp, workerOf } from './connect.ts';
import { withEnvironment } from './environment.ts';
import { whyNoHandler } from './handler.ts';
import { writeInStyle } from './linters.ts';
import { addSetupSteps, devEnvironment, firstMailInstructions } from './next-steps.ts';
import { workspaceAround } from './packages.ts';
import { promptForChoices } from './questions.ts';
import { type Choices, wranglerToml } from './template.ts';

export { linkStack } from '../link/index.ts';
export { servedWarnings } from './served.ts';

/** The project's .gitignore: generated files, secrets, and backups with the files that SQLite keeps beside them. */
const IGNORED = ['/build', '/.sealpost', '/.wrangler', '/node_modules', '/.dev.vars', '.env*', '*.db', '*.db-*'];

/** The files in which an app keeps its variables. */
const SETTINGS_FILE = /^(\.dev\.vars|\.env|wrangler\.)/;

export async function init({
  'in-app': inApp,
  env,
  ...flagChoices
}: Choices & { 'in-app'?: string; env?: string }): Promise<void> {
  const here = process.cwd();
  // The configuration of a project that this run extends. Undefined if a new project is to be created.
  const existingConfig =
    (inApp === 'true' || env) && isProject(project) && existsSync(projectConfig)
      ? readWrangler(projectConfig)
      : undefined;
  const enclosingApp = existingConfig && appAround(dirname(project))?.folder;
  // `BINDING_APPS` marks a project that is connected to an app, which is then updated even without `--in-app`.
  const app =
    inApp === 'true' || (enclosingApp && existingConfig?.vars?.BINDING_APPS)
      ? openApp(enclosingApp ?? here)
      : undefined;
  if (flagChoices.from && senderFault(flagChoices.from))
    throw new Failure(`--from ${senderFault(flagChoices.from)}. Nothing was written.`);

  const changes = new Changes();
  // The project's folder within an app. `project` is the folder that was found or that SEALPOST_PROJECT names. It
  // equals `here` if there is neither, and then the project goes into mail/.
  const folder = existingConfig || project !== here ? project : join(here, MAIL_FOLDER);
  if (existingConfig) extendProject(env, flagChoices, app, changes);
  else if (app) await createProject(folder, env, { database: 'cloudflare', ...flagChoices }, app, changes);
  else await createProject(here, env, flagChoices, app, changes);
  if (app) {
    addSetupSteps(app, changes);
    await writeInStyle(app.folder, folder, changes);
  } else changes.write();
  if (existingConfig && changes.files.size === 0) say('Nothing was changed.');
  changes.printManualSteps();
  if (!app) say(`Next: npx sealpost ${existingConfig && env ? `deploy ${env}` : 'dev'}`);
  else if (existingConfig && env)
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
  const { vars } = Object(parseConfig(projectConfig, textOf(projectConfig))) as RawConfig;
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

/** Writes a new project into `folder`. Edits of the app's own files are only planned, in `changes`. */
async function createProject(
  folder: string,
  env: string | undefined,
  flagChoices: Choices,
  app: WorkerApp | undefined,
  changes: Changes,
): Promise<void> {
  const name = app && appName(app.config.name);
  const worker = name ? `${name}-mail` : 'sealpost';
  if (app) checkApp(app, folder, worker);
  else checkFolder(folder);
  const choices = process.stdin.isTTY && process.stdout.isTTY ? await promptForChoices(flagChoices) : flagChoices;

  // Mirror the app's env.production and the environment of its dev script. If the app has an env.production, the top
  // level of both wrangler files is for development.
  const environments = [
    app?.config.env?.production ? 'production' : [],
    (app && devEnvironment(app)) ?? [],
    env ?? [],
  ].flat();
  // The handler is the app's entrypoint for mail events. If none can be added, Sealpost gets no binding to the app.
  const noHandlerReason = app && whyNoHandler(app, app.main);
  const topLevel = {
    worker,
    title: environments.includes('production') ? 'development' : 'production',
    apps: name,
    appWorker: app && !noHandlerReason ? workerOf(app.config, '') : undefined,
  };
  const text = environments.reduce((all, each) => withEnvironment(all, each, {}, app), wranglerToml(choices, topLevel));
  const path = join(folder, 'wrangler.toml');
  mkdirSync(folder, { recursive: true });
  if (app) connect(app, folder, parseConfig(path, text) as RawConfig, changes);
  if (app && !app.isNamed)
    changes.addManualStep(
      `Check that the app's Worker is called ${app.config.name}. If not, change that name in ${relative('', path)}.`,
    );

  // An app's dev server may serve any file in the app, so the secrets get an "outer home" in ~/.local/state/sealpost/.
  // They stay in the project only if the app uses Cloudflare's Vite plugin, and has or is about to get Sealpost's
  // (`isGuarded`), which hides them. In a monorepo that is not enough: every Vite server serves the whole workspace.
  const isGuarded = app?.hasPlugin || changes.files.has(app?.viteConfig ?? '');
  if (app && (!app.hasCloudflarePlugin || !isGuarded || workspaceAround(app.folder))) giveOuterHome(folder);
  updateGitignore(folder);
  cpSync(join(dist, 'starter'), folder, { recursive: true });
  writeFileSync(path, text);
  if (choices.database === 'cloudflare') writeDevVariables(folder);
  if (choices.jurisdiction) printJurisdiction(choices);
  if (!app) return say('wrote wrangler.toml, families.toml and templates/.');
  sayPart('wrote', `${relative('', folder)}/: wrangler.toml for the Worker ${worker}, families.toml and templates/`);
  if (hasOuterHome(folder) && !process.env.SEALPOST_HOME)
    sayPart('secrets', `will be in ${homeOf(folder)}, where no dev server serves them`);
  if (noHandlerReason)
    sayPart(
      'events',
      `the app can send, but gets no handler for them, since ${noHandlerReason}. To add one, see node_modules/sealpost/docs/events.md.`,
    );
  const { code } = (await run(process.execPath, [sealpostCommand, 'build'], { cwd: folder })) as { code: number };
  if (code !== 0) changes.addManualStep("Write your families' types:", 'npx sealpost build');
}

function checkFolder(folder: string): void {
  const jsonConfig = ['wrangler.json', 'wrangler.jsonc'].find((name) => existsSync(join(folder, name)));
  const inApp = 'In an app, run `npx sealpost init --in-app`.';
  if (jsonConfig) {
    throw new Failure(
      `${jsonConfig} is there, and wrangler would read it instead of wrangler.toml. Nothing was written. ${inApp} Otherwise use a folder of its own: mkdir mail && cd mail && npx sealpost init`,
    );
  }
  const existingNames = ['wrangler.toml', 'families.toml', 'templates'].filter((name) =>
    existsSync(join(folder, name)),
  );
  if (existingNames.length > 0)
    throw new Failure(
      `${existingNames.join(', ')}: there already. Nothing was written; move them away, or run \`npx sealpost dev\` with what is there. ${inApp}`,
    );
}

/** Throws if the project's folder is in use, or if the app seems to use another Sealpost already. */
function checkApp(app: WorkerApp, folder: string, worker: string): void {
  if (
    existsSync(folder) &&
    !(statSync(folder).isDirectory() && readdirSync(folder).every((name) => name.startsWith('.')))
  ) {
    throw new Failure(
      `${relative('', folder)} exists, and is not a Sealpost project. Nothing was written. Move it away, or choose another folder: ${withVariables({ SEALPOST_PROJECT: 'outbox' }, 'npx sealpost init --in-app')}`,
    );
  }
  const settings = readdirSync(app.folder, { withFileTypes: true }).filter(
    (entry) => entry.isFile() && SETTINGS_FILE.test(entry.name),
  );
  const fileWithSetting = settings.find(({ name }) =>
    /\b(SEALPOST_URL|SEALPOST_TOKEN|RESEND_BASE_URL)\b/.test(readFileSync(join(app.folder, name), 'utf8')),
  );
  if (fileWithSetting) {
    throw new Failure(
      `${fileWithSetting.name} has SEALPOST_URL, SEALPOST_TOKEN or RESEND_BASE_URL. If that leads to a Sealpost, a new project would not know its mails and suppressions. Nothing was written. Move its project to ${relative('', folder)}/, or else take the setting out while you run this command.`,
    );
  }
  for (const [env, table] of environmentsOf(app.config)) {
    const binding = bindingIn(table, 'SEALPOST');
    if (!binding || binding.service === workerOf({ name: worker }, env)) continue;
    throw new Failure(
      `The app's binding SEALPOST leads to ${binding.service}, and a new project would not know that Worker's mails and suppressions. Nothing was written. Move its project to ${relative('', folder)}/, or remove the binding.`,
    );
  }
}

function printJurisdiction({ jurisdiction, database, provider }: Choices): void {
  const hasObject = database === 'cloudflare';
  const covered = [
    hasObject ? 'the database' : [],
    'the bucket of large files',
    provider === 'cloudflare' ? "the queue of Cloudflare's mail events" : [],
  ];
  say(
    `The jurisdiction ${jurisdiction} holds for ${new Intl.ListFormat('en-GB').format(covered.flat())}, also in staging. It does not cover:`,
  );
  if (!hasObject) say('  the database with your mails: choose its location when you create it at Turso');
  say(`  the provider, which gets every mail
  the Worker, which handles mails wherever Cloudflare runs it
  the log and the outbox's queues, which hold ids and codes
  your backups`);
}

/** Writes the `.dev.vars` that a plain `wrangler dev` needs: the local stack's secrets and local URLs. */
function writeDevVariables(folder: string): void {
  const [path, home] = [join(folder, '.dev.vars'), process.env.SEALPOST_HOME ? stackHome : join(folder, '.sealpost')];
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
