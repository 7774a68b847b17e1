// Composes the instructions that end `sealpost init --in-app`: the required steps, a first mail, and links. They
// should fit a screen, so whatever is optional belongs in the manual.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { project } from '../lib/paths.mjs';
import { readSettings } from '../lib/settings.mjs';
import { shellWord, withVariables } from '../lib/shell.mjs';
import { readApp, type WorkerApp } from './app.ts';
import type { Changes } from './changes.ts';
import { addCloneSteps } from './clone.ts';
import { environmentsOf, type RawConfig, readLeniently } from './config.ts';
import { databasesOf } from './databases.ts';
import { devScriptOf } from './dev-script.ts';
import { frameworkOf, isPages, VITE_PORT } from './frameworks.ts';
import { whyNoHandler } from './handler.ts';
import { formatCommands } from './linters.ts';
import { dependsOn, foldersToRoot, globIn, installedFor, packageManager, scriptsIn } from './packages.ts';
import { productionAmong } from './production.ts';
import { upgradesFor } from './runtimes.ts';
import { indented, textOf } from './text.ts';

const WRANGLER_PORT = 8787;
const PAGES_PORT = 8788;

const DEPLOYING_TOOLS = [
  { name: 'Alchemy', dependency: 'alchemy', file: 'alchemy.run.*' },
  { name: 'SST', dependency: 'sst', file: 'sst.config.*' },
  { name: 'Pulumi', dependency: '@pulumi/cloudflare', file: 'Pulumi.yaml' },
  { name: 'Terraform', dependency: 'cdktf', file: '*.tf' },
];

/** Adds the steps that `init` cannot do itself, because they need the app's package manager or a decision. */
export function addSetupSteps(app: WorkerApp, changes: Changes, projectFolder = project): void {
  const { folder, wranglerConfig, cfConfig } = app;
  if (!installedFor(folder, 'sealpost'))
    changes.addManualStep('Install the package sealpost in this app, which imports its client.');
  addCloneSteps(folder, projectFolder, changes);
  for (const upgrade of upgradesFor(folder)) changes.addManualStep(upgrade);
  // Other package managers hide the commands of Sealpost's dependencies.
  if (packageManager(folder) !== 'npm' && !installedFor(folder, 'wrangler'))
    changes.addManualStep(
      'Logging in and setting secrets need wrangler:',
      `${packageManager(folder)} add -D "wrangler@^4"`,
    );
  const { remoteWarning } = devScriptOf(folder);
  if (remoteWarning) changes.addManualStep(remoteWarning);
  const tool = wranglerConfig && changes.files.has(wranglerConfig) && deployingTool(folder, wranglerConfig);
  if (tool)
    changes.addManualStep(
      `If ${tool} generates ${relative('', wranglerConfig)}, or deploys the app without it, declare the binding SEALPOST in that tool too, with its entrypoint and props. Otherwise the deployed app lacks it.`,
    );
  if (app.wranglerFault) changes.addManualStep(`${app.wranglerFault}, and run this command again.`);
  if (isPages(app)) addPagesSteps(app, configOf(projectFolder), changes);
  if (!existsSync(join(folder, 'tsconfig.json'))) return;
  if (app.usesCf && cfConfig && changes.files.has(cfConfig))
    changes.addManualStep('Only if you write the type of your bindings yourself, add `SEALPOST: Fetcher`.');
  else if (wranglerConfig && changes.files.has(wranglerConfig)) addTypesStep(folder, changes);
}

/** Names a tool that may bypass or overwrite the app's wrangler file, if the app or its repository shows one. */
function deployingTool(folder: string, wranglerConfig: string): string | undefined {
  const hasFile = (pattern: string) =>
    foldersToRoot(folder).some((each) => globIn(each, `{,!(node_modules)/,packages/*/}${pattern}`).length > 0);
  const tool = DEPLOYING_TOOLS.find(({ dependency, file }) => dependsOn(folder, dependency) || hasFile(file));
  const saysGenerated = /^\s*(#|\/\/|\/?\*).*(generated|do not edit)/im.test(textOf(wranglerConfig));
  return tool?.name ?? (saysGenerated ? 'a tool' : undefined);
}

const configOf = (projectFolder: string): RawConfig => readLeniently(join(projectFolder, 'wrangler.toml'));

/** The token has the binding's name, so that both count as the same app. */
function addPagesSteps(app: WorkerApp, { vars }: RawConfig, changes: Changes): void {
  const [name] = /[\w-]+/.exec(vars?.BINDING_APPS ?? '') ?? [];
  if (!name) return;
  const problem = app.config.pages_build_output_dir
    ? "Once deployed, Pages may drop the binding's `props`, and Sealpost then refuses the app."
    : 'This looks like a Pages project. Pages ignores a wrangler file without pages_build_output_dir, so production will have no env.SEALPOST.';
  changes.addManualStep(
    `${problem} After deploying Sealpost, give the app a token, and Sealpost's PUBLIC_URL:`,
    [
      `npx sealpost token add ${name} --app --env production`,
      ...['SEALPOST_TOKEN', 'SEALPOST_URL'].map(
        (secret) => `npx wrangler pages secret put ${secret} --project-name ${shellWord(app.config.name)}`,
      ),
    ].join('\n'),
  );
  changes.addManualStep(
    'On Pages, create the client like this, which keeps the binding on your machine:',
    'createClient(env.SEALPOST_TOKEN ? { url: env.SEALPOST_URL, token: env.SEALPOST_TOKEN } : { fetcher: env.SEALPOST })',
  );
}

/** Asks the user to regenerate the types of the app's bindings, preferably with a script that does nothing else. */
function addTypesStep(folder: string, changes: Changes): void {
  const typeScripts = Object.entries(scriptsIn(folder)).filter(([, line]) => /wrangler types(?!.*--check)/.test(line));
  const [script, line = ''] = typeScripts.find(([, line]) => !line.includes('&&')) ?? typeScripts[0] ?? [];
  const typesFile = /[\w./-]+\.d\.ts/.exec(line)?.[0] ?? 'worker-configuration.d.ts';
  changes.addManualStep(
    'Give env.SEALPOST its type. If you write the type of your bindings yourself, add `SEALPOST: Fetcher`.\nOtherwise generate it again. If the app has secrets, their .dev.vars must be there, or the type loses them:',
    [
      script ? `${packageManager(folder)} run ${script}` : 'npx wrangler types',
      ...formatCommands(folder, typesFile),
    ].join('\n'),
  );
}

/** The command that usually runs such an app locally, and the port that it takes unless told otherwise. */
function usualServer(app: WorkerApp): [command: string, port: number] {
  const { dev } = frameworkOf(app);
  if (dev) return dev;
  if (app.usesCf) return ['cf dev', app.viteConfig ? VITE_PORT : WRANGLER_PORT];
  if (isPages(app)) return ['wrangler pages dev', PAGES_PORT];
  return app.hasCloudflarePlugin ? ['vite', VITE_PORT] : ['wrangler dev', WRANGLER_PORT];
}

/** The commands that start Sealpost and the app. For a webhook, Sealpost has to know the app's port. */
function startCommands(app: WorkerApp, needsPort: boolean): string {
  const script = devScriptOf(app.folder).name;
  const [server, port] = usualServer(app);
  const dev = script ? `${packageManager(app.folder)} run ${script}` : `npx ${server}`;
  if (readApp(app.folder)?.hasSealpostPlugin) return `${dev}, which starts Sealpost too`;
  if (!needsPort) return `npx sealpost dev, and in a second terminal ${dev}`;
  const ports: Record<string, string> = {};
  if (port !== readSettings({}).appPort) ports.SEALPOST_APP_PORT = String(port);
  // Sealpost's own default port is wrangler's.
  if (port === WRANGLER_PORT) ports.SEALPOST_PORT = String(port + 1);
  return `${withVariables(ports, 'npx sealpost dev')}, and in a second terminal ${dev}. If the app's port is not ${port}, set SEALPOST_APP_PORT to its own`;
}

/** The app's environment for real users, or '' if that seems to be its top level. */
const liveEnvironment = ({ config, cfFile }: WorkerApp): string =>
  productionAmong([...Object.keys(config.env ?? {}), ...(cfFile?.failed.map(({ mode }) => mode) ?? [])]);

function deployInstructions(env: string, config: RawConfig): string {
  const name = env || (config.env?.production ? 'production' : '');
  const deploy = `Run \`npx sealpost deploy${name && ` ${name}`}\` before you next deploy the app: its binding needs that Worker.`;
  if (!name || name === 'production' || config.env?.[name]) return deploy;
  return `For the app's env.${name}, run \`npx sealpost init --env ${name}\`.\n${deploy}`;
}

/** Whether any environment has a variable or a binding whose name begins like this. */
const hasSetting = (config: RawConfig, start: string): boolean =>
  environmentsOf(config)
    .flatMap(([, { vars = {}, services = [] }]) => [...Object.keys(vars), ...services.map(({ binding }) => binding)])
    .some((name) => name.startsWith(start));

function example(app: WorkerApp): string {
  const { env, importLine } = frameworkOf(app);
  return `${importLine ? `${importLine}\n` : ''}import { createClient } from 'sealpost';
await createClient({ fetcher: ${env}.SEALPOST }).send({
  family: 'notice',
  to: 'ada@example.com',
  idempotencyKey: 'hello-ada',
  content: { subject: 'Hello', text: 'It works.' },
});`;
}

/** `noHandlerReason` is given if the app hears of no events yet. */
function links(app: WorkerApp, noHandlerReason?: string): string {
  const found = databasesOf(app);
  const databases = found.length > 0 ? found : [{ name: 'database', page: 'outbox.md' }];
  const pages = databases.map(({ name, page }) => ({
    page,
    topic: `Store an email in your ${name} transaction, so that a crash cannot lose it.`,
  }));
  if (!app.main || isPages(app))
    pages.push({ page: 'frameworks.md', topic: "Run the scheduled job for such emails in your app's framework." });
  if (noHandlerReason)
    pages.push({
      page: 'frameworks.md',
      topic: `Hear of bounces by webhook. The app got no handler for events, since ${noHandlerReason}.`,
    });
  pages.push({ page: 'init.md', topic: 'Keep formatters off the templates, or repair a type check that fails now.' });
  const width = Math.max(...pages.map(({ page }) => page.length));
  return pages.map(({ page, topic }) => `${page.padEnd(width)}  ${topic}`).join('\n');
}

export function firstMailInstructions(app: WorkerApp, projectFolder = project): string {
  const config = configOf(projectFolder);
  const hasWebhook = hasSetting(config, 'APP_WEBHOOK');
  const reason = hasWebhook || hasSetting(config, 'APP_EVENTS') ? undefined : whyNoHandler(app);
  return `Next: ${startCommands(app, hasWebhook || Boolean(reason))}. Then, in a request handler:

${indented(example(app))}

The email arrives at ${readSettings({}).inboxUrl}.
${deployInstructions(liveEnvironment(app), config)}

More is in node_modules/sealpost/docs/:
${indented(links(app, reason))}${pointerForAgents(app)}`;
}

/** It is only offered, because that file is the team's own instruction to its coding agents. */
function pointerForAgents({ folder }: WorkerApp): string {
  if (/sealpost/i.test(textOf(join(folder, 'AGENTS.md')))) return '';
  const pointer =
    'Email goes through Sealpost. Before you write code that sends any, read the rules at the top of node_modules/sealpost/docs/guide/README.md.';
  return `\n\nIf you use a coding agent, add this line to the app's AGENTS.md:\n${indented(pointer)}`;
}
