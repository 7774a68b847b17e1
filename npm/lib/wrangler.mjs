// How wrangler is run: offline, quiet, on the pinned Node, and with everything it writes inside one stack's home.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { generatedScript } from './generated.mjs';
import { program } from './parser.mjs';
import { writeChanged } from './project.mjs';
import { Failure } from './say.mjs';
import { buildDir, nodeModule, project } from './paths.mjs';

/** The wrangler program; run it with the pinned Node. */
export const wranglerProgram = nodeModule('wrangler', 'bin', 'wrangler.js');

/** The project's own configuration. */
export const projectConfig = join(project, 'wrangler.toml');

/** The variables and secrets of a plain `wrangler dev`. */
export const devVariablesPath = join(project, '.dev.vars');

/** One environment of it, as wrangler's own code reads it; '' is the file's top level. */
export function readConfig(env) {
  const config = read((wrangler) => wrangler.unstable_readConfig({ config: projectConfig, env }, { hideWarnings: true }));
  // A table of TOML has no prototype, and so no text; in the Worker it has both.
  return { ...config, vars: structuredClone(config.vars) };
}

/** All of it, as it is written. */
export function readRawConfig() {
  return read((wrangler) => wrangler.experimental_readRawConfig({ config: projectConfig }).rawConfig);
}

/** Whether the mails of an environment are in a Durable Object. */
export function usesObject({ vars, durable_objects: objects }) {
  return !String(vars.DATABASE_URL ?? '').trim() && objects.bindings.some(({ name }) => name === 'DATABASE');
}

/** The files that wrangler prefers to wrangler.toml, as far as the project has them. */
export function otherConfigs() {
  return ['wrangler.json', 'wrangler.jsonc'].filter((file) => existsSync(join(project, file)));
}

/** The project's env files that wrangler reads for an environment; a later one wins. @param {string} env */
export function envFiles(env) {
  return ['.env', '.env.local', `.env.${env}`, `.env.${env}.local`].filter((file) => existsSync(join(project, file)));
}

/**
 * Their variables, as wrangler's own code reads them. With `underProcess`, those of this process win, and can be referred to.
 * @param {string[]} files @returns {Record<string, string>}
 */
export function readEnvFiles(files, underProcess = false) {
  if (files.length === 0) return {};
  // wrangler exports its reader only in the form for `wrangler dev`, which these two steer.
  const switches = { CLOUDFLARE_LOAD_DEV_VARS_FROM_DOT_ENV: 'true', CLOUDFLARE_INCLUDE_PROCESS_ENV: String(underProcess) };
  return read((wrangler) => {
    const { env } = process;
    process.env = { ...env, ...switches };
    try {
      const found = Object.entries(wrangler.unstable_getVarsForDev(projectConfig, files, {}, undefined, true));
      return Object.fromEntries(found.filter(([name]) => !(name in switches)).map(([name, { value }]) => [name, value]));
    } finally {
      process.env = env;
    }
  });
}

/** @param {string} character */
export function codeOf(character) {
  return `U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}

/** Names a character in the line of an error that an editor does not show, or shows like another. */
export function hiddenIn({ lineText = '', column = 0 }) {
  const line = lineText.slice(column) + lineText.slice(0, column);
  const [character] = /(?![ \t\r\n])[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/u.exec(line) ?? [];
  if (character) return `\nThis line has ${character === '\u00a0' ? 'a no-break space' : 'an invisible character'} (${codeOf(character)}): type the line again.`;
  return /^[\u2018-\u201f]/.test(line) ? '\nWrite straight quotation marks.' : '';
}

/** wrangler as a library. Loading it takes about a second. */
export function loadWrangler() {
  // wrangler would crash with a trace that does not name the variable.
  const proxy = ['https_proxy', 'HTTPS_PROXY', 'http_proxy', 'HTTP_PROXY'].find((name) => process.env[name]);
  if (proxy && !URL.parse(process.env[proxy])?.host) throw new Failure(`${proxy} is no URL. Write it as http://host:port, with a password percent-encoded.`);
  return createRequire(import.meta.url)(nodeModule('wrangler', 'wrangler-dist', 'cli.js'));
}

function read(ask) {
  const [other] = otherConfigs();
  if (other && !existsSync(projectConfig)) {
    throw new Failure(`There is no wrangler.toml in this folder, and Sealpost does not read ${other}. If that is your app's, go to Sealpost's own folder; if it is Sealpost's, write it as wrangler.toml.`);
  }
  if (!existsSync(projectConfig)) throw new Failure('There is no wrangler.toml in this folder: run `npx sealpost init` first, or go to the folder that has it.');
  const wrangler = loadWrangler();
  try {
    return ask(wrangler);
  } catch ({ message, location }) {
    throw new Failure(`wrangler.toml${location ? `, line ${location.line}` : ''}: ${message}${hiddenIn(location ?? {})}`);
  }
}

/** The dev registry in which a stack's Worker is found, and finds those that it binds. */
export function registryOf(home) {
  return join(home, 'registry');
}

/** The environment for every run of wrangler. `home` takes what it would write into the user's own folders. */
export function wranglerEnv(home) {
  return {
    WRANGLER_SEND_METRICS: 'false',
    WRANGLER_SEND_ERROR_REPORTS: 'false',
    // The banner is what asks the registry for a newer version.
    WRANGLER_HIDE_BANNER: 'true',
    WRANGLER_LOG_PATH: join(home, 'logs', 'wrangler'),
    WRANGLER_CACHE_DIR: join(home, 'wrangler-cache'),
    // A registry shared between stacks would hand the queue messages of one to another.
    WRANGLER_REGISTRY_PATH: registryOf(home),
    CLOUDFLARE_DEV_REGISTRY_PATH: registryOf(home),
    // Request.cf is not used, and its values would be fetched from the internet.
    CLOUDFLARE_CF_FETCH_ENABLED: 'false',
    NO_COLOR: '1',
    FORCE_COLOR: '0',
  };
}

/**
 * Returns the configuration of a local stack: wrangler.toml without the build command, because the stack built already, and with a
 * first module of its own, which this writes into `home`.
 */
export function prepareLocalConfig(home) {
  const main = join(home, 'worker.mjs');
  const [worker, binding] = [join(buildDir, 'index.js'), join(import.meta.dirname, 'binding.mjs')].map((file) => JSON.stringify(file));
  const text = localConfig(readFileSync(projectConfig, 'utf8'), main);
  writeChanged(main, generatedScript(`import Worker, { SealpostBinding as Binding, SealpostDatabase as Database } from ${worker};
import { onThisMachine, withLocalEmail, withoutWebhookBindings } from ${binding};
export default withoutWebhookBindings(onThisMachine(Worker));
export const SealpostBinding = withoutWebhookBindings(withLocalEmail(Binding));
export const SealpostDatabase = withoutWebhookBindings(onThisMachine(Database));
`));
  return text;
}

/** The text of such a configuration, from one that any editor may have saved. */
export function localConfig(text, main) {
  const { tomlSet, tomlRemove } = program();
  const unbuilt = tomlRemove(tomlSet(text, ['main'], JSON.stringify(main)), ['build']);
  // With `[secrets]`, wrangler passes on only the secrets that it names, and so no token that was added.
  return tomlRemove(unbuilt, ['secrets']);
}

/** Writes variables and secrets as an env file that only this user may read. */
export function writeEnvFile(path, variables) {
  const lines = Object.entries(variables).map(([name, value]) => {
    const text = String(value);
    // A dollar sign would be read as the name of another variable.
    if (/['$\n\r]/.test(text)) throw new Failure(`The variable ${name} has a quote, a dollar sign or a line break, which an env file cannot hold.`);
    return `${name}='${text}'`;
  });
  writeFileSync(path, `${lines.join('\n')}\n`, { mode: 0o600 });
}
