// Keeps `sealpost init` from creating a project over existing files, or beside a Sealpost that the app already uses.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { Failure } from '../lib/say.mjs';
import { withVariables } from '../lib/shell.mjs';
import type { WorkerApp } from './app.ts';
import { bindingIn, environmentsOf, workerOf } from './config.ts';
import { textOf } from './text.ts';

/** The files in which an app keeps its variables. */
const SETTINGS_FILE = /^(\.dev\.vars|\.env|wrangler\.)/;

export function checkFolder(folder: string): void {
  const exists = (name: string) => existsSync(join(folder, name));
  const jsonConfig = ['wrangler.json', 'wrangler.jsonc'].find(exists);
  const inApp = 'In an app, run `npx sealpost init --in-app`.';
  if (jsonConfig) {
    throw new Failure(
      `${jsonConfig} is there, and wrangler would read it instead of wrangler.toml. Nothing was written. ${inApp} Otherwise use a folder of its own: mkdir mail && cd mail && npx sealpost init`,
    );
  }
  const existingNames = ['wrangler.toml', 'families.toml', 'templates'].filter(exists);
  if (existingNames.length > 0)
    throw new Failure(
      `${existingNames.join(', ')}: there already. Nothing was written; move them away, or run \`npx sealpost dev\` with what is there. ${inApp}`,
    );
}

/** Throws if the project's folder is in use, or if the app seems to use another Sealpost already. */
export function checkApp(app: WorkerApp, folder: string, worker: string): void {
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
