// The files of an app. None of its code is run.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { firstIn, isApp, viteConfigIn, WRANGLER_CONFIGS } from '../lib/folders.mjs';
import { textOf } from './changes.ts';
import { dependenciesIn } from './packages.ts';
import { CLOUDFLARE_PLUGIN, configPathIn, hasPlugin } from './source.ts';

export interface App {
  folder: string;
  viteConfig: string | undefined;
  /** Nothing where there is none, or only running the Vite configuration would tell. */
  wranglerConfig: string | undefined;
  hasCloudflarePlugin: boolean;
  hasPlugin: boolean;
}

/** Nothing where the folder has neither a wrangler file nor a Vite configuration. */
export function readApp(folder: string): App | undefined {
  if (!isApp(folder)) return undefined;
  const viteConfig = viteConfigIn(folder);
  const text = viteConfig ? textOf(viteConfig) : '';
  const named = text.includes(CLOUDFLARE_PLUGIN) ? configPathIn(text) : '';
  const path = named === '' ? firstIn(folder, WRANGLER_CONFIGS) : named && resolve(folder, named);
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
