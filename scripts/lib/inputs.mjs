// Tells whether files have changed. It is no TypeScript, because it runs before the pinned Node is installed.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * The hash of these files and folders. A path that does not exist counts as empty.
 * @param {string[]} paths
 * @returns {string}
 */
export function hashOf(paths) {
  const hash = createHash('sha256');
  const add = (path) => {
    if (!existsSync(path)) return;
    if (statSync(path).isDirectory()) {
      for (const name of readdirSync(path).sort()) add(join(path, name));
      return;
    }
    const bytes = readFileSync(path);
    hash.update(`${path}\0${bytes.length}\0`).update(bytes);
  };
  paths.forEach(add);
  return hash.digest('hex');
}

/**
 * Runs a stage unless it has passed whole with these very inputs. The file `stamp` remembers that.
 * @param {string} stamp
 * @param {string[]} inputs
 * @param {() => Promise<{ skipped?: string }>} run
 * @returns {Promise<{ skipped?: string }>}
 */
export async function unlessPassedWith(stamp, inputs, run) {
  const hash = hashOf(inputs);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hash) return { skipped: 'it passed before, and its inputs have not changed; --only runs it' };
  rmSync(stamp, { force: true });
  const result = await run();
  mkdirSync(dirname(stamp), { recursive: true });
  if (!result.skipped) writeFileSync(stamp, hash);
  return result;
}
