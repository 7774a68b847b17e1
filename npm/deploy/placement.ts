// Where Cloudflare runs the Worker's requests: near the database, unless wrangler.toml says something else.

import type { Environment } from './environment.ts';
import { hostOf } from './url.ts';

/** The host of a Turso database on AWS, such as `mail-acme.aws-eu-west-1.turso.io`. */
const TURSO_ON_AWS = /\.aws-([a-z]+(?:-[a-z]+)+-\d+)\.turso\.io$/;

/** The placement to add to an upload. Undefined if wrangler.toml has its own, or DATABASE_URL names no region. */
export function addedPlacement(environment: Environment): { region: string } | undefined {
  if (environment.config.placement) return undefined;
  const host = hostOf(environment.variable('DATABASE_URL')).toLowerCase();
  const [, region] = TURSO_ON_AWS.exec(host) ?? [];
  return region ? { region: `aws:${region}` } : undefined;
}
