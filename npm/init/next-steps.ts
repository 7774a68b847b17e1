// Composes the instructions that end `sealpost init --in-app`: the manual steps, and how to send a first mail.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { readSettings } from '../lib/settings.mjs';
import { readApp, type WorkerApp } from './app.ts';
import type { Changes } from './changes.ts';
import { devScriptOf } from './dev-script.ts';
import { formatCommands } from './linters.ts';
import { dependenciesIn, installedFor, packageManager, scriptsIn } from './packages.ts';
import { upgradesFor } from './runtimes.ts';
import { textOf } from './text.ts';

const WORKERS_TYPES = '@cloudflare/workers-types';

/**
 * The environment that the app's dev script selects, if the app's wrangler file defines it and its name has only
 * lower-case letters and digits.
 */
export function devEnvironment({ folder, config }: WorkerApp): string | undefined {
  const name = devScriptOf(folder).env;
  return name && /^[a-z0-9]+$/.test(name) && config.env?.[name] ? name : undefined;
}

/** Adds the steps that `init` cannot do itself, because they need the app's package manager or a decision. */
export function addSetupSteps({ folder, config, wranglerConfig }: WorkerApp, changes: Changes): void {
  if (!installedFor(folder, 'sealpost'))
    changes.addManualStep('Install the package sealpost in this app, which imports its client.');
  for (const upgrade of upgradesFor(folder)) changes.addManualStep(upgrade);
  if (packageManager(folder) === 'npm' && dependenciesIn(folder).includes(WORKERS_TYPES)) {
    changes.addManualStep(
      "npm may have updated the app's wrangler. Only if its type check fails since then:",
      `npm add -D ${WORKERS_TYPES}@latest`,
    );
  }
  const dev = devScriptOf(folder);
  if (dev.remoteWarning) changes.addManualStep(dev.remoteWarning);
  if (
    dev.config &&
    dev.config !== wranglerConfig &&
    existsSync(dev.config) &&
    !textOf(dev.config).includes('SEALPOST')
  ) {
    changes.addManualStep(
      `The script "${dev.name}" runs ${relative('', dev.config)}. Unless that is generated, copy the binding SEALPOST into its \`services\` too.`,
    );
  }
  if (config.pages_build_output_dir) {
    changes.addManualStep(
      "Once deployed, Pages may drop the binding's `props`, and Sealpost then refuses the app. Move it to Workers, or give it a token.",
    );
  }
  if (wranglerConfig && changes.files.has(wranglerConfig) && existsSync(join(folder, 'tsconfig.json')))
    addTypesStep(folder, changes);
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

export function firstMailInstructions({ folder }: WorkerApp): string {
  const script = devScriptOf(folder).name;
  const hasPlugin = readApp(folder)?.hasSealpostPlugin;
  const dev = script ? `${packageManager(folder)} run ${script}` : `npx ${hasPlugin ? 'vite' : 'wrangler dev'}`;
  return `Next: ${hasPlugin ? `${dev}, which starts Sealpost too` : `npx sealpost dev, and in a second terminal ${dev}`}. Then, in a request handler:

  import { createClient } from 'sealpost';

  await createClient({ fetcher: env.SEALPOST }).send({
    family: 'welcome',
    to: 'ada@example.com',
    idempotencyKey: 'welcome-ada',
    data: { name: 'Ada', startUrl: 'https://example.com/start' },
  });

The mail arrives at ${readSettings({}).inboxUrl}. node_modules/sealpost/docs/init.md says where each framework has \`env\`.
Run \`npx sealpost deploy\` before you next deploy the app: its binding needs that Worker.`;
}
