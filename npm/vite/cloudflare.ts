// Gives an app that runs under Cloudflare's Vite plugin a private dev registry, so that two checkouts can run at once.
// A dev registry is the folder through which local Workers find the targets of their service bindings.
import { installedFor } from '../init/packages.ts';
import { defaultRegistryOf } from '../init/runtimes.ts';
import { CLOUDFLARE_PLUGIN } from '../init/source.ts';
import type { Config } from './vite.ts';

/**
 * Makes the app's Workers register in `folder`. Returns the registry that they would otherwise use, which depends on
 * the app's version of Cloudflare's plugin, or undefined without that plugin.
 */
export function redirectRegistry({ root, plugins }: Config, folder: string): string | undefined {
  if (!plugins.some(({ name }) => name === 'vite-plugin-cloudflare')) return undefined;
  const plugin = installedFor(root, CLOUDFLARE_PLUGIN);
  const defaultRegistry = plugin && defaultRegistryOf(plugin);
  // Miniflare 5 reads the first variable, and Miniflare 4 the second.
  if (defaultRegistry)
    Object.assign(process.env, { CLOUDFLARE_DEV_REGISTRY_PATH: folder, MINIFLARE_REGISTRY_PATH: folder });
  return defaultRegistry;
}
