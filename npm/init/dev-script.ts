// Finds the script of an app's package.json that runs it locally.
import { scriptsIn } from './packages.ts';

const DEV_SCRIPTS = ['dev', 'dev:start', 'start:dev', 'start'];

interface DevScript {
  name?: string;
  /** A warning for the user if the script passes `--remote` to `wrangler dev`, which runs the app at Cloudflare. */
  remoteWarning?: string;
}

export function devScriptOf(folder: string): DevScript {
  const scripts = scriptsIn(folder);
  const name = DEV_SCRIPTS.find((each) => scripts[each]);
  // The `wrangler dev` command within the script, up to the next shell operator.
  const flags = /\bwrangler\b[^&|;]* dev\b[^&|;]*/.exec(String(scripts[name ?? '']))?.[0] ?? '';
  const warning = `Remove --remote from the script "${name}". With it, the app calls the deployed Sealpost, and sends real email.`;
  return { name, remoteWarning: /\s(--remote|-r)(?![\w-]|[= ]false)/.test(flags) ? warning : undefined };
}
