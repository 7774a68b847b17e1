// What an app needs to use the project in its folder. The project's wrangler.toml says what that is.
import { hash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { firstIn } from '../lib/folders.mjs';
import { Failure } from '../lib/say.mjs';
import { type App, readApp, WRANGLER_CONFIGS } from './app.ts';
import { type Changes, textOf } from './changes.ts';
import { listLines, parseConfig, readWrangler, type Service, type Written, withItem } from './config.ts';
import { pluginCall } from './served.ts';
import { CLOUDFLARE_PLUGIN, hasExport, PLUGIN_IMPORT, withExport, withPlugin } from './source.ts';
import { HANDLER_CLASS } from './template.ts';

/** The longest name of an app at Sealpost. */
const NAME_CHARS_MAX = 32;
const HASH_CHARS = 6;

const HANDLER = `import { WorkerEntrypoint } from 'cloudflare:workers';
import type { MailEvent } from 'sealpost';

/** Sealpost tells this class what became of each mail. If it throws, the event comes again; any event may come twice. */
export class ${HANDLER_CLASS} extends WorkerEntrypoint {
  async onEvent(event: MailEvent) {
    if (event.type === 'email.bounced') console.log('A mail bounced:', event.data.email_id);
  }
}
`;

export interface WorkerApp extends App {
  config: Written & { name: string };
  /** Whether its wrangler file is known, and has that name. */
  isNamed: boolean;
  /** Its main module, unless that is a package's. */
  main: string | undefined;
}

export function openApp(folder: string): WorkerApp {
  const app = readApp(folder);
  if (!app || ![app.viteConfig, join(folder, 'package.json')].some((path) => textOf(path).includes(CLOUDFLARE_PLUGIN))) {
    throw new Failure(
      `--in-app needs the folder of an app whose vite.config has ${CLOUDFLARE_PLUGIN}. Nothing was written. For any other app, run \`npx sealpost init\` in an empty folder.`,
    );
  }
  const path = app.wranglerConfig ?? firstIn(folder, WRANGLER_CONFIGS);
  const config = path ? readWrangler(path) : {};
  const main = resolve(dirname(path ?? folder), String(config.main));
  const isOwn = !relative(folder, main).split(sep).includes('node_modules') && statSync(main, { throwIfNoEntry: false })?.isFile();
  const name = String(config.name || appName(basename(folder)));
  return { ...app, config: { ...config, name }, isNamed: Boolean(app.wranglerConfig && config.name), main: isOwn ? main : undefined };
}

/** A Worker's name as one that an app, a queue and a bucket may have. Different Workers get different ones. */
export function appName(worker: string): string {
  const plain = (worker.toLowerCase().match(/[a-z0-9]+/g) ?? ['app']).join('-');
  if (plain === worker && plain.length <= NAME_CHARS_MAX) return plain;
  return `${plain.slice(0, NAME_CHARS_MAX - HASH_CHARS - 1)}-${hash('sha256', worker).slice(0, HASH_CHARS)}`;
}

/** The name of an environment's Worker; '' is the file's top level. */
export function workerOf(config: Written, env: string): string {
  return env ? (config.env?.[env]?.name ?? `${config.name}-${env}`) : String(config.name);
}

export const environmentsOf = (config: Written): [string, Written][] => [['', config], ...Object.entries(config.env ?? {})];

export const bindingIn = (table: Written | undefined, name: string): Service | undefined => table?.services?.find(({ binding }) => binding === name);

/** Gathers what the app lacks to use the project of `folder`. */
export function connect(app: WorkerApp, folder: string, project: Written, changes: Changes): void {
  const dir = relative(app.folder, folder).replaceAll(sep, '/');
  const call = pluginCall(app.folder, folder);
  const lines = `${PLUGIN_IMPORT}\nplugins: [${call}, cloudflare(…), …]`;
  if (!app.hasPlugin) changes.add(app.viteConfig, `the plugin ${call}`, lines, (text) => withPlugin(text, call));
  for (const [env, table] of environmentsOf(app.config))
    bind(app, env, bindingIn(table, 'SEALPOST'), project, relative('', join(folder, 'wrangler.toml')), changes);
  if (!app.main) return;
  if (bindingIn(project, 'APP_EVENTS')?.entrypoint === HANDLER_CLASS) addHandler(app.main, changes);
  includeTypes(app.folder, app.main, `${dir}/sealpost.d.ts`, changes);
}

/** An environment is bound only to the project's environment of the same name, and a binding that is there is never changed. */
function bind(app: WorkerApp, env: string, present: Service | undefined, project: Written, projectFile: string, changes: Changes): void {
  if (present?.entrypoint) return;
  const own = env ? project.env?.[env] : project;
  const [prefix, where] = env ? [['env', env], ` in env.${env}`] : [[], ''];
  const allowed: string[] = String((own ?? project).vars?.BINDING_APPS ?? '').match(/[\w-]+/g) ?? [];
  const name = allowed.length > 1 ? `one of ${allowed.join(', ')}` : (allowed[0] ?? 'app');
  const binding = { binding: 'SEALPOST', service: present?.service ?? workerOf(project, own ? env : ''), entrypoint: 'SealpostBinding', props: { app: name } };
  const [path, keys] = [app.wranglerConfig, [...prefix, 'services']];
  const [file, lines] = [path ? relative('', path) : "the app's wrangler file", listLines(path ?? '', keys, binding)];

  if (!own && !present && env !== 'production') {
    changes.leave(`The app's env.${env} has no binding SEALPOST. If it sends mail, give it a Sealpost of its own:`, `npx sealpost init --env ${env}`);
  } else if (allowed.length === 0) {
    const table = own ? prefix : [];
    changes.leave(
      `The app${where} needs its token, as before. To do without, add this to ${projectFile}. "app" must be the token's name in \`npx sealpost token list --env ${env || 'production'}\`, or a repeated request could be a second mail:`,
      `# under [${[...table, 'vars'].join('.')}]\nBINDING_APPS = "app"`,
    );
    changes.leave(
      `Deploy Sealpost. Then give ${file} this binding${where}${present ? ' in place of its SEALPOST' : ''}, and use createClient({ fetcher: env.SEALPOST }). A webhook keeps working:`,
      lines,
    );
  } else if (present || !own || !path || allowed.length > 1) {
    changes.leave(
      `To send through ${binding.service} without a token, ${file} needs this binding${where}${present ? ', in place of its SEALPOST' : ''}:`,
      lines,
    );
  } else {
    changes.add(path, `the binding SEALPOST${where} to ${binding.service}`, lines, (text) => withItem(path, text, keys, binding));
  }
}

function addHandler(main: string, changes: Changes): void {
  if (hasExport(textOf(main), HANDLER_CLASS)) return;
  const isTyped = /\.[cm]?tsx?$/.test(main);
  const path = join(dirname(main), isTyped ? 'mail-events.ts' : 'mail-events.js');
  const code = isTyped ? HANDLER : HANDLER.replace(/^import type.*\n|: MailEvent/gm, '');
  const isThere =
    hasExport(textOf(path), HANDLER_CLASS) || changes.add(path, "the handler of your mails' events", code, () => (existsSync(path) ? undefined : code));
  const line = `export { ${HANDLER_CLASS} } from './mail-events';`;
  changes.add(main, `the export ${HANDLER_CLASS}`, line, (text) => (isThere ? withExport(text, HANDLER_CLASS, './mail-events') : undefined));
}

/** Adds the families' types to each tsconfig that names the main module's folder. One that names no folders has them already. */
function includeTypes(folder: string, main: string, types: string, changes: Changes): void {
  const [top] = relative(folder, main).split(sep);
  for (const name of readdirSync(folder).filter((each) => /^tsconfig(\..+)?\.json$/.test(each))) {
    const path = join(folder, name);
    const { include } = Object(parseConfig(path, textOf(path))) as Written;
    const patterns = [include ?? []].flat().map((pattern) => String(pattern).replace(/^\.\//, ''));
    if (patterns.includes(types) || !patterns.some((pattern) => pattern.split('/')[0] === top)) continue;
    changes.add(path, "your families' types", listLines(path, ['include'], types), (text) => withItem(path, text, ['include'], types));
  }
}
