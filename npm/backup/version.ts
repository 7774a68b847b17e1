// The one check of a Worker's release. `/v1/backup` and the other internal routes change freely, so a command that uses
// them needs a Worker of its own release.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../lib/paths.mjs';

export const PACKAGE_VERSION: string = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;

/** Makes a version sort after its prereleases, such as `1.0.0-rc.1`. */
const sortable = (version: string) => (version.includes('-') ? version : `${version}-zzz`);

/**
 * Says what to do if the Worker's release is not this package's. Returns undefined if it is.
 *
 * - `workerVersion` is the `version` in its `/health`. A response without one is a fault, such as a wrong URL or an
 *   incomplete configuration, which the caller's other checks or its next request explain better.
 * - `deployCommand` is the user's `deploy` command, in backticks. A backup passes none: it must precede the upgrade.
 */
export function versionMismatch(workerVersion: string | undefined, deployCommand?: string): string | undefined {
  if (typeof workerVersion !== 'string' || workerVersion === PACKAGE_VERSION) return undefined;
  const isOlder = sortable(workerVersion).localeCompare(sortable(PACKAGE_VERSION), 'en', { numeric: true }) < 0;
  const remedy =
    isOlder && deployCommand
      ? `Take a backup with sealpost ${workerVersion}, and upgrade with ${deployCommand} first. For that, wrangler.toml must name the database that had the emails last.`
      : `Install sealpost ${workerVersion}, and run this command again.`;
  return `The Worker runs Sealpost ${workerVersion}, and this package is ${PACKAGE_VERSION}. ${remedy}`;
}
