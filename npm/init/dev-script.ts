// Parses the `dev` or `start` script in an app's package.json, to find out how the app runs locally.
import { resolve } from 'node:path';
import { scriptsIn } from './packages.ts';

interface DevScript {
  name?: string;
  /** The wrangler environment that the script selects, if any. */
  env?: string;
  /** The wrangler file that the script names, if any. If it names several, the first is the app's. */
  config?: string;
  /** A warning for the user if the script passes `--remote`, which runs the app at Cloudflare. */
  remoteWarning?: string;
}

export function devScriptOf(folder: string): DevScript {
  const scripts = scriptsIn(folder);
  const name = ['dev', 'start'].find((each) => scripts[each]);
  const line = String(scripts[name ?? ''] ?? '');
  // The `wrangler dev` command within the script, up to the next shell operator.
  const flags = /\bwrangler\b[^&|;]* dev\b[^&|;]*/.exec(line)?.[0] ?? '';
  const config = /\s(?:--config|-c)[= ]['"]?([^\s'"]+)/.exec(flags)?.[1];
  const warning = `Remove --remote from the script "${name}". With it, the app calls the deployed Sealpost, and sends real mail.`;
  return {
    name,
    env: /(?:CLOUDFLARE_ENV=|\s(?:--env|-e)[= ])['"]?([\w-]+)/.exec(line)?.[1],
    config: config && resolve(folder, config),
    remoteWarning: /\s(--remote|-r)(?![\w-]|[= ]false)/.test(flags) ? warning : undefined,
  };
}
