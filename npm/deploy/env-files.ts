// Reads the project's .env files for the commands that work on a deployment.
import { OF_WRANGLER, unreadFiles } from '../lib/unread.mjs';
import { envFiles, readEnvFiles } from '../lib/wrangler.mjs';
import { findEnvironment } from './environment.ts';

/**
 * Loads wrangler's own variables from the .env files, so that `deploy` uses the same Cloudflare account as wrangler.
 * Returns warnings about the files' other contents.
 */
export function loadEnvFiles(environmentName: string): string[] {
  const { name } = findEnvironment(environmentName);
  // With `true`, the process's own variables take precedence over the files.
  for (const [variable, value] of Object.entries(readEnvFiles(envFiles(name), true)))
    if (OF_WRANGLER.test(variable)) process.env[variable] = value;
  return unreadFiles(name);
}
