// @ts-check
// Finds settings that have no effect, because their name is misspelt or they are in the wrong table or file. The texts
// never show a value, which could be a secret.
import { settingName } from './parser.mjs';
import { codeOf, envFiles, otherConfigs, readEnvFiles, readRawConfig } from './wrangler.mjs';

/** The variables that wrangler itself reads from env files. */
export const OF_WRANGLER = /^(CLOUDFLARE|CF|WRANGLER)_/;

/**
 * Something that has no effect. `meant` is the setting that its author must have had in mind, if any.
 * @typedef {{ text: string, meant: string | null }} Unread
 */

/**
 * Warns of the variables of one environment of wrangler.toml, and of its deployed `secrets`, that nothing reads.
 * @param {string} env @param {string[]} [secrets]
 */
export const unreadSettings = (env, secrets = []) =>
  [...unreadVariables(env), ...unreadSecrets(secrets)].map(({ text }) => text);

/** @param {string} env @returns {Unread[]} */
export function unreadVariables(env) {
  const { env: environments, ...top } = readRawConfig();
  const { vars = {} } = env ? environments[env] : top;
  const table = env ? `[env.${env}.vars]` : '[vars]';
  return [
    ...Object.keys(vars).flatMap((name) => unknownName(name, `under ${table}`)),
    // Check all environments, because a line that was appended to the file lands in a table of the last one.
    ...misplacedSettings({ ...top, env: environments }, []).map(({ text, meant }) => ({
      text: `${text} of wrangler.toml has no effect: settings belong under ${table}`,
      meant,
    })),
  ];
}

/** @param {string[]} names */
export const unreadSecrets = (names) =>
  names.flatMap((name) => unknownName(name, "among the Worker's secrets").map((unread) => ({ ...unread, name })));

/** @param {string} name @param {string} where @returns {Unread[]} */
function unknownName(name, where) {
  const { isKnown, nearest, meansNearest } = settingName(name);
  if (isKnown) return [];
  // Show invisible and non-ASCII characters by their code, since they may be the misspelling.
  const printableName = name.replace(/[^!-~]/gu, (character) => `<${codeOf(character)}>`);
  // A name such as WEBHOOK_URL does not tell which webhook is meant.
  const caution =
    nearest === 'APP_WEBHOOK_URL' ? " That gets your recipients' events. A chat's address goes into ALARM_URL." : '';
  const text = `${printableName} ${where} is not a setting of Sealpost, and has no effect${nearest ? `. Did you mean ${nearest}?` : ''}${caution}`;
  return [{ text, meant: meansNearest ? nearest : null }];
}

/**
 * Finds settings outside a `vars` table. They are recognised by their upper case, which wrangler's own keys lack.
 * @param {object} table @param {string[]} path @returns {Unread[]}
 */
function misplacedSettings(table, path) {
  return Object.entries(table).flatMap(([key, value]) => {
    // [vars] and [env.NAME.vars] are the right places.
    if (key === 'vars' && (path.length === 0 || (path.length === 2 && path[0] === 'env'))) return [];
    // `nearest` is set if the key is, or resembles, the name of a setting.
    const { nearest, meansNearest } = settingName(key);
    if (key === key.toUpperCase() && nearest) {
      const where = path.length > 0 ? `under [${path.join('.')}]` : 'at the top';
      return { text: `${key} ${where}`, meant: meansNearest ? nearest : null };
    }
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
