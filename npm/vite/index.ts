// `sealpost/vite`: runs the local stack with an app's dev server, and keeps its secrets out of what Vite serves and bundles.
import { join, resolve, sep } from 'node:path';
import { isProject, MAIL_FOLDER } from '../lib/folders.mjs';
import { homeOf } from '../lib/home.mjs';
import { Guard } from './guard.ts';
import { type Folders, SOURCES, Stack } from './stack.ts';
import type { Config, Output, Server } from './vite.ts';

export interface Options {
  /** The folder of the Sealpost project, from Vite's root or else from the current folder. The default is `mail`. */
  dir?: string;
}

/** What Sealpost writes into its project, besides the stack's home. */
const WRITTEN = ['build', 'sealpost.d.ts', '.wrangler', '.dev.vars'];

/** Vite runs its configuration again for each restart, and may bundle this module into it. */
const state: { stack?: Stack; hasBuilt?: boolean } = Reflect.get(globalThis, Symbol.for('sealpost/vite')) ?? {};
Reflect.set(globalThis, Symbol.for('sealpost/vite'), state);

/** The plugin, for any place in `plugins`. Its type names none of Vite's, and so fits each version. */
export function sealpost({ dir = MAIL_FOLDER }: Options = {}): { name: string } {
  let folders: Folders;
  let guard: Guard;

  const guarding = {
    name: 'sealpost',
    enforce: 'pre',
    load: first((id: string) => guard.checkModule(id)),
    transform: {
      order: 'post',
      handler: (code: string, id: string) =>
        code.includes(';base64,') ? guard.checkBundle({ [id]: { code } }) : undefined,
    },
    generateBundle: {
      order: 'post',
      handler: (_: unknown, bundle: Record<string, Output>) => guard.checkBundle(bundle),
    },
  };

  // Before Cloudflare's hook, which opens the registry and takes requests.
  const serving = (isPreview: boolean) =>
    first((server: Server) => {
      server.middlewares.use(guard.middleware(server.config));
      const isTest = server.config.plugins.some(({ name }) => /^vitest\b/.test(name));
      // A build prerenders its pages in a preview server.
      if (!server.httpServer || isTest || (isPreview && state.hasBuilt)) return;
      state.stack ??= new Stack(server.config);
      state.stack.follow(server, folders);
    });

  const plugin = {
    ...guarding,
    config({ root = '', server }: { root?: string; server?: { watch?: unknown } }) {
      const project = [resolve(root, dir), resolve(dir)].find(isProject) ?? resolve(root, dir);
      folders = { project, home: resolve(process.env.SEALPOST_HOME || homeOf(project)) };
      guard = new Guard(resolve(root), folders);
      // Tailwind reads every file of an app, and reloads the page when one changes.
      const own = [folders.home, ...[...SOURCES, ...WRITTEN].map((name) => join(project, name))];
      const isOwn = (path: string): boolean => own.some((each) => (resolve(path) + sep).startsWith(each + sep));
      return {
        worker: { plugins: () => [{ ...guarding }] },
        ...(server?.watch !== null && { server: { watch: { ignored: [isOwn] } } }),
      };
    },
    configResolved({ command, publicDir }: Config) {
      if (command !== 'build') return;
      state.hasBuilt = true;
      if (publicDir) guard.checkFolder(publicDir);
    },
    configureServer: serving(false),
    configurePreviewServer: serving(true),
  };
  return plugin;
}

const first = <Handler>(handler: Handler) => ({ order: 'pre', handler });
