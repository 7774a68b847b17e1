// Recognises an app's framework, and knows how it runs locally and where its request handlers find their bindings.
import { join } from 'node:path';
import type { WorkerApp } from './app.ts';
import { dependenciesIn, installedFor, manifestIn, scriptsIn } from './packages.ts';
import { textOf } from './text.ts';

interface Framework {
  /** Its own dev server, if it has one, with that server's usual port. */
  dev?: [command: string, port: number];
  /** The expression for the Worker's `env` in a request handler. */
  env: string;
  /** The import that this expression needs. */
  importLine?: string;
}

export const VITE_PORT = 5173;

const IMPORTED_ENV = { env: 'env', importLine: "import { env } from 'cloudflare:workers';" };

/** The installed major version, or else the one that package.json asks for. An unknown one counts as the newest. */
function majorOf(folder: string, name: string): number {
  const installed = installedFor(folder, name);
  const { dependencies, devDependencies } = manifestIn(folder);
  const version = installed ? manifestIn(installed).version : { ...dependencies, ...devDependencies }[name];
  return Number(/\d+/.exec(version ?? '')?.[0] ?? Infinity);
}

const next = (getContext: string, library: string): Framework => ({
  dev: ['next dev', 3000],
  env: `${getContext}().env`,
  importLine: `import { ${getContext} } from '${library}';`,
});

export function frameworkOf({ folder, hasCloudflarePlugin }: WorkerApp): Framework {
  const inSvelteKit = majorOf(folder, '@sveltejs/kit') < 3 ? { env: 'platform?.env' } : IMPORTED_ENV;
  const inAstro = majorOf(folder, 'astro') < 6 ? { env: 'locals.runtime.env' } : IMPORTED_ENV;
  const inRouter = hasCloudflarePlugin ? IMPORTED_ENV : { env: 'context.cloudflare.env' };
  // Each framework is under the package that shows it. The first that the app depends on counts.
  const frameworks: Record<string, Framework> = {
    nuxt: { dev: ['nuxt dev', 3000], env: 'event.context.cloudflare?.env' },
    '@sveltejs/kit': { dev: ['vite dev', VITE_PORT], ...inSvelteKit },
    '@astrojs/cloudflare': { dev: ['astro dev', 4321], ...inAstro },
    vinext: { dev: ['vinext dev', 3000], ...IMPORTED_ENV },
    '@opennextjs/cloudflare': next('getCloudflareContext', '@opennextjs/cloudflare'),
    '@cloudflare/next-on-pages': next('getRequestContext', '@cloudflare/next-on-pages'),
    '@tanstack/react-start': { dev: ['vite dev', VITE_PORT], ...IMPORTED_ENV },
    '@tanstack/solid-start': { dev: ['vite dev', VITE_PORT], ...IMPORTED_ENV },
    '@react-router/dev': { dev: ['react-router dev', VITE_PORT], ...inRouter },
    '@remix-run/cloudflare': { dev: ['remix vite:dev', VITE_PORT], ...inRouter },
    hono: { env: 'c.env' },
  };
  const dependencies = dependenciesIn(folder);
  return Object.entries(frameworks).find(([name]) => dependencies.includes(name))?.[1] ?? { env: 'env' };
}

/** Whether the app seems to be a Pages project. A Worker needs `main` or `assets`, unless its build supplies them. */
export function isPages({ folder, config, usesCf, hasCloudflarePlugin }: WorkerApp): boolean {
  if (usesCf || hasCloudflarePlugin) return false;
  if (config.pages_build_output_dir) return true;
  if ([config, ...Object.values(config.env ?? {})].some(({ main }) => main)) return false;
  const scripts = Object.values(scriptsIn(folder)).join('\n');
  if (/\bwrangler pages\b/.test(scripts)) return true;
  const buildsWorker =
    /\bwrangler\b[^&|;\n]* deploy\b/.test(scripts) ||
    /cloudflare[-_](module|durable)/.test(scripts + textOf(join(folder, 'nuxt.config.ts'))) ||
    (dependenciesIn(folder).includes('@astrojs/cloudflare') && majorOf(folder, 'astro') >= 6);
  return !config.assets && !buildsWorker;
}
