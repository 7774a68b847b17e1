// The app's own copy of Cloudflare's plugin, whose version need not be that of Sealpost's wrangler.
import { installedFor } from '../init/packages.ts';
import { defaultRegistryOf } from '../init/runtimes.ts';
import { CLOUDFLARE_PLUGIN } from '../init/source.ts';
import type { Config } from './vite.ts';

/** Has the app's Workers register in `folder`. Returns the registry that they would have used; nothing without Cloudflare's plugin. */
export function redirectRegistry({ root, plugins }: Config, folder: string): string | undefined {
  const plugin = plugins.some(({ name }) => name === 'vite-plugin-cloudflare')
    ? installedFor(root, CLOUDFLARE_PLUGIN)
    : undefined;
  const former = plugin && defaultRegistryOf(plugin);
  // Miniflare 5 reads the first, and 4 the second.
  if (former) Object.assign(process.env, { CLOUDFLARE_DEV_REGISTRY_PATH: folder, MINIFLARE_REGISTRY_PATH: folder });
  return former;
}
