// Creates the folder of a new Sealpost project for `sealpost init`, either on its own or inside an app. It refuses to
// write over existing files, or beside a Sealpost that the app already uses.
//
// A project's "home" is the folder with its secrets: normally its .sealpost/, unless SEALPOST_HOME names another. If an
// app's dev server would serve that folder, the project gets an "outer home" under ~/.local/state/sealpost/.
//
// Start at `createStandalone` or `createInApp`. Their checks follow, and then the functions that write the files.
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { beyondFreePlan } from '../deploy/cloudflare-plan.ts';
import { cfConfigIn, MAIL_FOLDER } from '../lib/folders.mjs';
import { giveOuterHome, hasOuterHome, homeOf } from '../lib/home.mjs';
import { dist, project, sealpostCommand, stackHome } from '../lib/paths.mjs';
import { run } from '../lib/run.mjs';
import { Failure, say, sayPart } from '../lib/say.mjs';
import { loadSecrets } from '../lib/secrets.mjs';
import { readSettings, SES_EVENTS, workerVariables } from '../lib/settings.mjs';
import { withVariables } from '../lib/shell.mjs';
import { writeEnvFile } from '../lib/wrangler.mjs';
import { appName, type WorkerApp } from './app.ts';
import { Changes } from './changes.ts';
import { addCloneSteps } from './clone.ts';
import { bindingIn, environmentsOf, parseConfig, type RawConfig, workerOf } from './config.ts';
import { connect } from './connect.ts';
import { whyNoHandler } from './handler.ts';
import { writeAndFormat } from './linters.ts';
import { addSetupSteps, firstMailInstructions } from './next-steps.ts';
import { workspaceAround } from './packages.ts';
import { isProductionName } from './production.ts';
import { promptForChoices } from './questions.ts';
import { type Choices, isValidEnvironment, wranglerToml } from './template.ts';
import { textOf } from './text.ts';

/** The project's .gitignore: generated files, secrets, and backups with the files that SQLite keeps beside them. */
const IGNORED = ['/build', '/.sealpost', '/.wrangler', '/node_modules', '/.dev.vars', '.env*', '*.db', '*.db-*'];

/** The files in which an app keeps its variables. */
const SETTINGS_FILE = /^(\.dev\.vars|\.env|wrangler\.|cloudflare\.config\.)/;

/** `env` is the environment that `--env` asks for. `flagChoices` has the questions that flags have answered. */
export async function createStandalone(env: string | undefined, flagChoices: Choices): Promise<void> {
  const folder = process.cwd();
  checkFolder(folder);
  const choices = await promptForChoices(flagChoices);
  writeProject(folder, wranglerToml(choices, [env]), choices);
  say('wrote wrangler.toml, families.toml and templates/.');
  sayPaidPlanNeeds({ database: 'turso', ...choices });
  if (!choices.database)
    sayPart(
      'plan',
      'without a terminal, the database is Turso. For the free plan, start again in an empty folder, with --database cloudflare',
    );
  const changes = new Changes();
  addCloneSteps(folder, folder, changes);
  changes.printManualSteps();
  say('Next: npx sealpost dev');
}

/** Writes the project into a subfolder of the app, and connects the two. */
export async function createInApp(env: string | undefined, flagChoices: Choices, app: WorkerApp): Promise<void> {
  // `project` is the current folder, which is the app's, unless SEALPOST_PROJECT or an existing project gives another.
  const folder = project === app.folder ? join(app.folder, MAIL_FOLDER) : project;
  const changes = new Changes();
  const name = appName(app.config.name);
  const worker = `${name}-mail`;
  checkApp(app, folder, worker);
  const choices = { database: 'cloudflare', ...(await promptForChoices(flagChoices)) };

  // Mirror the app's production.
  const live = Object.keys(app.config.env ?? {}).filter(
    (each) => isProductionName(each) && isValidEnvironment(each, worker),
  );
  const environments = [...live, env];
  // The handler is the app's entrypoint for mail events. If none can be added, Sealpost gets no binding to the app.
  const appWorker = whyNoHandler(app) ? undefined : app.config.name;
  const text = wranglerToml(choices, environments, { worker, apps: name, appWorker }, app);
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
  sayPaidPlanNeeds(choices);
  if (hasOuterHome(folder) && !process.env.SEALPOST_HOME)
    sayPart('secrets', `will be in ${homeOf(folder)}, where no dev server serves them`);
  const { code } = await run(process.execPath, [sealpostCommand, 'build'], { cwd: folder });
  if (code !== 0) changes.addManualStep("Write your families' types:", 'npx sealpost build');
  addSetupSteps(app, changes, folder);
  await writeAndFormat(app.folder, folder, changes);
  changes.printManualSteps();
  say(firstMailInstructions(app, folder));
}

export function sayPaidPlanNeeds({ database, provider = '' }: Choices): void {
  for (const need of beyondFreePlan([provider], database === 'turso')) sayPart('plan', need);
}

/** Throws if the folder has files that a new project would overwrite, or that wrangler would read instead. */
function checkFolder(folder: string): void {
  const exists = (name: string) => existsSync(join(folder, name));
  const jsonConfig = ['wrangler.json', 'wrangler.jsonc'].find(exists);
  const inApp = 'In an app, run `npx sealpost init --in-app`.';
  if (jsonConfig) {
    throw new Failure(
      `${jsonConfig} is there, and wrangler would read it instead of wrangler.toml. Nothing was written. ${inApp} Otherwise use a folder of its own: mkdir mail && cd mail && npx sealpost init`,
    );
  }
  if (cfConfigIn(folder))
    throw new Failure(
      `cloudflare.config.ts is there, so this folder is another Worker's. Nothing was written. ${inApp}`,
    );
  const existingNames = ['wrangler.toml', 'families.toml', 'templates'].filter(exists);
  if (existingNames.length > 0)
    throw new Failure(
      `${existingNames.join(', ')}: there already. Nothing was written; move them away, or run \`npx sealpost dev\` with what is there. ${inApp}`,
    );
}

/** Throws if the project's folder is in use, or if the app seems to use another Sealpost already. */
function checkApp(app: WorkerApp, folder: string, worker: string): void {
  const isFree =
    !existsSync(folder) ||
    (statSync(folder).isDirectory() && readdirSync(folder).every((name) => name.startsWith('.')));
  if (!isFree) {
    throw new Failure(
      `${relative('', folder)} exists, and is not a Sealpost project. Nothing was written. Move it away, or choose another folder: ${withVariables({ SEALPOST_PROJECT: 'outbox' }, 'npx sealpost init --in-app')}`,
    );
  }
  const settings = readdirSync(app.folder, { withFileTypes: true }).filter(
    (entry) => entry.isFile() && SETTINGS_FILE.test(entry.name),
  );
  const fileWithSetting = settings.find(({ name }) =>
    /\b(SEALPOST_URL|SEALPOST_TOKEN|RESEND_BASE_URL)\b/.test(textOf(join(app.folder, name))),
  );
  if (fileWithSetting) {
    throw new Failure(
      `${fileWithSetting.name} has SEALPOST_URL, SEALPOST_TOKEN or RESEND_BASE_URL. If that leads to a Sealpost, a new project would not know its emails and suppressions. Nothing was written. Move its project to ${relative('', folder)}/, or else take the setting out while you run this command.`,
    );
  }
  for (const [env, table] of environmentsOf(app.config)) {
    const binding = bindingIn(table, 'SEALPOST');
    if (!binding || binding.service === workerOf({ name: worker }, env)) continue;
    throw new Failure(
      `The app's binding SEALPOST leads to ${binding.service}, and a new project would not know that Worker's emails and suppressions. Nothing was written. Move its project to ${relative('', folder)}/, or remove the binding.`,
    );
  }
}

/**
 * An app's dev server may serve any file in the app, including Sealpost's secrets. Sealpost's Vite plugin prevents
 * that, except in a monorepo, where the other apps' Vite servers serve the whole workspace too.
 */
function hidesSecrets(app: WorkerApp, changes: Changes): boolean {
  const willHavePlugin = app.hasSealpostPlugin || changes.files.has(app.viteConfig ?? '');
  return app.hasCloudflarePlugin && willHavePlugin && !workspaceAround(app.folder);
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
    provider === 'cloudflare' ? "the queue of Cloudflare's email events" : [],
  ];
  say(
    `The jurisdiction ${jurisdiction} holds for ${new Intl.ListFormat('en-GB').format(covered.flat())}, also in staging. It does not cover:`,
  );
  if (!usesDurableObject) say('  the database with your emails: choose its location when you create it at Turso');
  say(`  the provider, which gets every email
  the Worker, which handles emails wherever Cloudflare runs it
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
  // The named variables are dropped: the database is the Durable Object, and wrangler.toml decides the others.
  const { DATABASE_URL, DATABASE_TOKEN, MAIL_FROM, FORM_ORIGINS, ...variables } = workerVariables(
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
