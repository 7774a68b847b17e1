// The app's own copy of Cloudflare's plugin, whose version need not be that of Sealpost's wrangler.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import { readApp, WRANGLER_CONFIGS } from '../init/app.ts';
import { readWrangler } from '../init/config.ts';
import { environmentsOf } from '../init/connect.ts';
import { CLOUDFLARE_PLUGIN } from '../init/source.ts';
import { firstIn } from '../lib/folders.mjs';
import type { Config } from './vite.ts';

/** The oldest version whose Workers were seen to reach the stack's, with `props`. */
const OLDEST_VERSION = '1.40.0';

/** Has the app's Workers register in `folder`. Returns the registry that they would have used; nothing without Cloudflare's plugin. */
export function redirectRegistry({ root, logger }: Config, folder: string): string | undefined {
  const places = createRequire(join(root, 'package.json')).resolve.paths(CLOUDFLARE_PLUGIN) ?? [];
  const manifest = places.map((place) => join(place, CLOUDFLARE_PLUGIN, 'package.json')).find((path) => existsSync(path));
  if (!manifest) return undefined;
  const { version } = JSON.parse(readFileSync(manifest, 'utf8'));
  if (OLDEST_VERSION.localeCompare(version, 'en', { numeric: true }) > 0) {
    logger.warn(
      `Service bindings to and from Sealpost need ${CLOUDFLARE_PLUGIN} ${OLDEST_VERSION} or later, and this is ${version}: run \`npm install --save-dev ${CLOUDFLARE_PLUGIN}@latest wrangler@latest\`.`,
    );
    return undefined;
  }
  const former = createRequire(realpathSync(manifest))('miniflare').getDefaultDevRegistryPath();
  // Miniflare 5 reads the first, and 4 the second.
  Object.assign(process.env, { CLOUDFLARE_DEV_REGISTRY_PATH: folder, MINIFLARE_REGISTRY_PATH: folder });
  return former;
}

/** Fails where the app would call one of these deployed Workers. */
export function refuseRemote(root: string, workers: string[]): void {
  const path = readApp(root)?.wranglerConfig ?? firstIn(root, WRANGLER_CONFIGS);
  if (!path) return;
  // A preview runs whichever environment was built.
  const services = environmentsOf(readWrangler(path)).flatMap(([, table]) => table.services ?? []);
  const remote = services.find((each) => 'remote' in each && each.remote && (workers.includes(each.service) || each.entrypoint === 'SealpostBinding'));
  if (remote) throw new Error(`${relative('', path)}: remove \`remote\` from the binding ${remote.binding}. With it, the dev server would send real mail.`);
}
