// The files of an app with Cloudflare's Vite plugin. None of its code is run.
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { firstIn, viteConfigIn } from '../lib/folders.mjs';
import { configPathIn, hasPlugin } from './source.ts';

/** In the order in which Cloudflare's plugin looks for them. */
export const WRANGLER_CONFIGS = ['wrangler.jsonc', 'wrangler.json', 'wrangler.toml'];

export interface App {
  folder: string;
  viteConfig: string;
  /** Nothing where there is none, or only running the Vite configuration would tell. */
  wranglerConfig: string | undefined;
  hasPlugin: boolean;
}

/** Nothing where the folder has no Vite configuration. */
export function readApp(folder: string): App | undefined {
  const viteConfig = viteConfigIn(folder);
  if (!viteConfig) return undefined;
  const text = readFileSync(viteConfig, 'utf8');
  const named = configPathIn(text);
  const path = named === '' ? firstIn(folder, WRANGLER_CONFIGS) : named && resolve(folder, named);
  return { folder, viteConfig, wranglerConfig: path && existsSync(path) ? path : undefined, hasPlugin: hasPlugin(text) };
}
