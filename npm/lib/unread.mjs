// @ts-check
// Warns about settings that have no effect, because their name is misspelt or they are in the wrong table or file. The
// warnings never show a value, which could be a secret.
import { settingName } from './parser.mjs';
import { codeOf, envFiles, otherConfigs, readEnvFiles, readRawConfig } from './wrangler.mjs';

/** The variables that wrangler itself reads from env files. */
export const OF_WRANGLER = /^(CLOUDFLARE|CF|WRANGLER)_/;

/**
 * Checks the variables of one environment of wrangler.toml, and the names of its deployed `secrets`.
 * @param {string} env @param {string[]} [secrets]
 */
export function unreadSettings(env, secrets = []) {
  const { env: environments, ...top } = readRawConfig();
  const { vars = {} } = env ? environments[env] : top;
  const table = env ? `[env.${env}.vars]` : '[vars]';
  return [
    ...Object.keys(vars).flatMap((name) => unknownNameWarning(name, `under ${table}`)),
    ...secrets.flatMap((name) => unknownNameWarning(name, "among the Worker's secrets")),
    // Check all environments, because a line that was appended to the file lands in a table of the last one.
    ...misplacedSettings({ ...top, env: environments }, []).map(
      (what) => `${what} of wrangler.toml has no effect: settings belong under ${table}`,
    ),
  ];
}

/** @param {string} name @param {string} where */
function unknownNameWarning(name, where) {
  const { isKnown, nearest } = settingName(name);
  // Show invisible and non-ASCII characters by their code, since they may be the misspelling.
  const printableName = name.replace(/[^!-~]/gu, (character) => `<${codeOf(character)}>`);
  return isKnown
    ? []
    : `${printableName} ${where} is not a setting of Sealpost, and has no effect${nearest ? `. Did you mean ${nearest}?` : ''}`;
}

/**
 * Finds settings outside a `vars` table. They are recognised by their upper case, which wrangler's own keys lack.
 * @param {object} table @param {string[]} path @returns {string[]}
 */
function misplacedSettings(table, path) {
  return Object.entries(table).flatMap(([key, value]) => {
    // [vars] and [env.NAME.vars] are the right places.
    if (key === 'vars' && (path.length === 0 || (path.length === 2 && path[0] === 'env'))) return [];
    // `nearest` is set if the key is, or resembles, the name of a setting.
    if (key === key.toUpperCase() && settingName(key).nearest)
      return `${key} ${path.length > 0 ? `under [${path.join('.')}]` : 'at the top'}`;
    return typeof value === 'object' ? misplacedSettings(value, Array.isArray(table) ? path : [...path, key]) : [];
  });
}

/** Warnings about the files beside wrangler.toml. @param {string} env */
export function unreadFiles(env) {
  const warnings = otherConfigs().map(
    (file) => `${file} is not read: Sealpost uses only wrangler.toml, whereas wrangler without --config takes ${file}`,
  );
  // An empty `env` is the top level. Users may expect .env.production to apply to it, so check that file too.
  for (const file of envFiles(env || 'production')) {
    // A value that is also in the command's environment does take effect.
    const unused = Object.entries(readEnvFiles([file])).flatMap(([name, value]) =>
      value && value !== process.env[name] ? name : [],
    );
    /** @param {string} hint @param {(name: string) => boolean} applies */
    const warn = (hint, applies) => {
      const names = unused.filter(applies);
      if (names.length > 0) warnings.push(`Sealpost does not use ${names.join(', ')} of ${file}: ${hint}`);
    };
    warn(
      'secrets and SEALPOST_ variables come from the environment of the command',
      (name) => settingName(name).isSecret || name.startsWith('SEALPOST_'),
    );
    warn('settings belong in wrangler.toml', (name) => settingName(name).isKnown && !settingName(name).isSecret);
    warn(
      'for the top level of wrangler.toml, wrangler reads only .env and .env.local',
      (name) => OF_WRANGLER.test(name) && !envFiles(env).includes(file),
    );
  }
  return warnings;
}
