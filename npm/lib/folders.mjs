// @ts-check
// Finds the project from its app's folder, and the app from the project's. Importing this reads nothing.
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** Where `init --in-app` puts the project. */
export const MAIL_FOLDER = 'mail';

/** In the order in which Vite looks for them. */
const VITE_CONFIGS = ['js', 'mjs', 'ts', 'cjs', 'mts', 'cts'].map((ending) => `vite.config.${ending}`);

/** @param {string} folder */
export function isProject(folder) {
  return existsSync(join(folder, 'families.toml'));
}

/** The path of the first of these files that a folder has. @param {string} folder @param {string[]} names */
export function firstIn(folder, names) {
  return names.map((name) => join(folder, name)).find((path) => existsSync(path));
}

/** @param {string} folder */
export function viteConfigIn(folder) {
  return firstIn(folder, VITE_CONFIGS);
}

/** The project that a command in `folder` means: that folder, its `mail`, or the only project directly below an app. Else `folder`. */
export function findProject(folder = process.cwd()) {
  if (isProject(folder)) return folder;
  if (process.env.SEALPOST_PROJECT) return resolve(folder, process.env.SEALPOST_PROJECT);
  if (isProject(join(folder, MAIL_FOLDER))) return join(folder, MAIL_FOLDER);
  const [only, second] = viteConfigIn(folder) ? readdirSync(folder).filter((name) => isProject(join(folder, name))) : [];
  return only && !second ? join(folder, only) : folder;
}

/**
 * The nearest Vite app that has this folder in it, and whose dev server would therefore serve its files.
 * @param {string} folder an absolute path @returns {{ folder: string, viteConfig: string } | undefined}
 */
export function appAround(folder) {
  const viteConfig = viteConfigIn(folder);
  if (viteConfig) return { folder, viteConfig };
  return dirname(folder) === folder ? undefined : appAround(dirname(folder));
}
