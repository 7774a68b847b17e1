// Adds `testBinding()`, an in-memory Sealpost, to an app's Vitest configuration during `sealpost init --in-app`.
// Without it the new binding SEALPOST would break the app's tests: Cloudflare's Vitest integration does not start if a
// service binding names a Worker that it does not run.
import { MAIL_FOLDER } from '../lib/folders.mjs';
import type { Changes } from './changes.ts';
import { globIn } from './packages.ts';
import { TEST_IMPORT, withTestBinding } from './source.ts';
import { textOf } from './text.ts';

/** The old and the new package name of Cloudflare's Vitest integration. */
export const TEST_POOLS = ['@cloudflare/vitest-pool-workers', '@cloudflare/vitest-plugin'];

/** Vite and Vitest configurations in the app's folder, one level below it, or two levels below in a test folder. */
const CONFIGS = '{,!(node_modules)/,test*/*/}vite*.{js,mjs,ts,mts}';

/** The app's configurations that run tests in workerd. */
export function poolConfigsIn(app: string): string[] {
  return globIn(app, CONFIGS).filter((path) => TEST_POOLS.some((name) => textOf(path).includes(name)));
}

/**
 * Plans the edit of each test configuration that mentions `wrangler`, and so loads the app's bindings, unless it has
 * SEALPOST already. `app` is the app's folder, and `dir` the Sealpost project's, relative to it.
 */
export function bindInTests(app: string, dir: string, changes: Changes): void {
  const call = `testBinding(${dir === MAIL_FOLDER ? '' : `{ project: '${dir}' }`})`;
  // The user is asked to add these lines by hand if a file cannot be edited safely.
  const lines = `${TEST_IMPORT}\nminiflare: { serviceBindings: { SEALPOST: ${call} } }, // Beside \`wrangler\`.`;
  for (const path of poolConfigsIn(app)) {
    if (!/\bwrangler\b/.test(textOf(path)) || textOf(path).includes('SEALPOST')) continue;
    changes.add(path, 'the binding SEALPOST for tests', lines, (text) => withTestBinding(text, call));
  }
}
