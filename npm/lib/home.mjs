// @ts-check
// Locates a project's "home": the folder with its secrets, local mails and logs. By default this is `.sealpost` in the
// project. But a dev server may serve any file in its app or workspace, so a project that Sealpost's Vite plugin does
// not protect gets an "outer home" under ~/.local/state/sealpost/.
import { hash, randomUUID } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';

/**
 * Marks a project that has an outer home. The file holds a random id, so that a new project does not inherit the
 * secrets of a deleted one at the same path.
 */
const ID_FILE = '.sealpost-id';

const HASH_CHARS = 8;

/** @param {string} project */
export function hasOuterHome(project) {
  return existsSync(join(project, ID_FILE));
}

/** @param {string} project */
export function giveOuterHome(project) {
  const comment =
    "# Commit this file. It keeps Sealpost's secrets in ~/.local/state/sealpost/, where no dev server serves them.";
  if (!hasOuterHome(project))
    writeFileSync(join(project, ID_FILE), `${comment}\n${randomUUID().slice(0, HASH_CHARS)}\n`);
}

/**
 * Returns the default home, which differs for each checkout. Callers let `SEALPOST_HOME` override it.
 * @param {string} project
 */
export function homeOf(project) {
  if (!hasOuterHome(project)) return join(project, '.sealpost');
  // The id is the file's text without its comment and white space.
  const id = readFileSync(join(project, ID_FILE), 'utf8').replace(/#.*|\W/g, '') || 'project';
  const checkout = hash('sha256', realpathSync.native(project)).slice(0, HASH_CHARS);
  return resolve(process.env.XDG_STATE_HOME || join(homedir(), '.local', 'state'), 'sealpost', id, checkout);
}

/**
 * A warning for each deployment whose secrets are only in another checkout's home, as after a checkout was moved.
 * @param {string} project
 * @returns {string[]}
 */
export function secretsLeftBehind(project) {
  if (!hasOuterHome(project) || process.env.SEALPOST_HOME) return [];
  const home = homeOf(project);
  // `sealpost deploy` saves a deployment's secrets in deployed*.json, where `keySecrets` is one of them.
  const hasSecrets = (/** @type {string} */ path) =>
    existsSync(path) && readFileSync(path, 'utf8').includes('"keySecrets"');
  const checkouts = existsSync(dirname(home)) ? readdirSync(dirname(home), { withFileTypes: true }) : [];
  return checkouts
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(dirname(home), name))
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
    .filter(
      (path) =>
        /^deployed.*\.json$/.test(basename(path)) && hasSecrets(path) && !hasSecrets(join(home, basename(path))),
    )
    .map(
      (path) =>
        `this project was deployed from another folder. To use its secrets here, create the folder ${home}, and copy ${path} into it.`,
    );
}
