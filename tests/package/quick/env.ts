import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { experimental_readRawConfig, unstable_readConfig } from 'wrangler';

/** The variables with which wrangler.cjs spares a command most starts of wrangler. `config` is the path of its wrangler.toml. */
export function quickWrangler(config: string): Record<string, string> {
  if (!existsSync(config)) return {};
  const environments = Object.fromEntries(['', 'staging'].map((env) => [env, unstable_readConfig({ config, env }, { hideWarnings: true })]));
  return {
    NODE_OPTIONS: `--require "${join(import.meta.dirname, 'wrangler.cjs')}"`,
    WRANGLER_HAS_READ: JSON.stringify({ text: readFileSync(config, 'utf8'), raw: experimental_readRawConfig({ config }), environments }),
  };
}
