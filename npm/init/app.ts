// Finds the Vite and wrangler configuration of the user's app, without running any of its code.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { firstIn, isApp, viteConfigIn, WRANGLER_CONFIGS } from '../lib/folders.mjs';
import { textOf } from './changes.ts';
import { dependenciesIn } from './packages.ts';
import { CLOUDFLARE_PLUGIN, configPathIn, hasPlugin } from './source.ts';

export interface App {
  folder: string;
  viteConfig: string | undefined;
  /** Undefined if the app has no wrangler file, or if its Vite configuration computes the path at run time. */
  wranglerConfig: string | undefined;
  hasCloudflarePlugin: boolean;
  /** Whether the Vite configuration calls Sealpost's own plugin. */
  hasPlugin: boolean;
}

/** Returns undefined if the folder has neither a wrangler file nor a Vite configuration. */
export function readApp(folder: string): App | undefined {
  if (!isApp(folder)) return undefined;
  const viteConfig = viteConfigIn(folder);
  const text = viteConfig ? textOf(viteConfig) : '';
  // '' means that the wrangler file has a default name, and undefined that its path cannot be determined.
  const configuredPath = text.includes(CLOUDFLARE_PLUGIN) ? configPathIn(text) : '';
  const path =
    configuredPath === '' ? firstIn(folder, WRANGLER_CONFIGS) : configuredPath && resolve(folder, configuredPath);
  const hasCloudflarePlugin =
    Boolean(viteConfig) && [text, dependenciesIn(folder)].some((each) => each.includes(CLOUDFLARE_PLUGIN));
  return {
    folder,
    viteConfig,
    wranglerConfig: path && existsSync(path) ? path : undefined,
    hasCloudflarePlugin,
    hasPlugin: hasPlugin(text),
  };
}
