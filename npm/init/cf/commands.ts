// Decides how an environment of an app with cloudflare.config.ts is deployed.

/** A script that at most checks types and builds, and then lets `cf` build anew and deploy. */
const PLAIN_SCRIPT =
  /^(?:(?:tsc(?: -b)?|(?:cf|vite|react-router) build) && )*cf deploy(?: (?:--mode|-m)[= ]([\w-]+))?$/;

/** The frameworks for which `cf` refuses to build with `--mode`, by their package, each with its own build command. */
const OWN_BUILDS: Record<string, string> = {
  '@react-router/dev': 'react-router build',
  '@tanstack/react-start': 'vite build',
  '@tanstack/solid-start': 'vite build',
  vike: 'vike build',
};

export interface CfCommands {
  /** Deploys this mode. It is set only if the app's own script is known to do nothing but build and deploy. */
  script: string | undefined;
  byHand: string;
}

/** How an app is built. `dependencies` are the names of its packages. */
export interface Build {
  scripts: Record<string, string>;
  usesVite: boolean;
  dependencies: string[];
}

/** `mode` is '' for no mode. */
export function deployCommands({ scripts, usesVite, dependencies }: Build, mode: string): CfCommands {
  const flag = mode === (usesVite ? 'production' : '') ? '' : ` --mode ${mode}`;
  const ownBuild = flag && Object.entries(OWN_BUILDS).find(([name]) => dependencies.includes(name))?.[1];
  const byHand = ownBuild ? `npx ${ownBuild}${flag} && npx cf deploy --prebuilt${flag}` : `npx cf deploy${flag}`;
  const hasHooks = (name: string) => Boolean(scripts[`pre${name}`] || scripts[`post${name}`]);
  const line = String(scripts.deploy).replace(/^npm run build(?= &&)/, () =>
    hasHooks('build') ? '' : (scripts.build ?? ''),
  );
  const match = PLAIN_SCRIPT.exec(line);
  if (!match || hasHooks('deploy') || !/^[\w-]*$/.test(mode)) return { script: undefined, byHand };
  const [, scriptMode] = match;
  if (scriptMode && scriptMode !== mode) return { script: undefined, byHand };
  if (ownBuild) return { script: byHand, byHand };
  return { script: `npm run deploy${scriptMode || !flag ? '' : ` --${flag}`}`, byHand };
}
