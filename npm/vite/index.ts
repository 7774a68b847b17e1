// The Vite plugin `sealpost/vite`. It runs a local Sealpost together with an app's dev server (stack.ts), and keeps
// Vite from serving or bundling Sealpost's secrets and backups (guard.ts).
import { join, resolve, sep } from 'node:path';
import { isProject, MAIL_FOLDER } from '../lib/folders.mjs';
import { homeOf } from '../lib/home.mjs';
import { SOURCES } from '../local/stamp.ts';
import { Guard } from './guard.ts';
import { type Folders, Stack } from './stack.ts';
import type { Config, Output, Server } from './vite.ts';

export interface Options {
  /** The Sealpost project's folder, relative to Vite's root or else to the current folder. The default is `mail`. */
  dir?: string;
}

/** The files that Sealpost generates in its project, apart from the folder of secrets and local data (`home`). */
const GENERATED = ['build', 'sealpost.d.ts', '.wrangler', '.dev.vars'];

/** The state is global so that it survives Vite's restarts, each of which may load this module again. */
const state: { stack?: Stack; hasBuilt?: boolean } = Reflect.get(globalThis, Symbol.for('sealpost/vite')) ?? {};
Reflect.set(globalThis, Symbol.for('sealpost/vite'), state);

/** The plugin, for any position in `plugins`. Its type uses none of Vite's types, so it fits every version. */
export function sealpost({ dir = MAIL_FOLDER }: Options = {}): { name: string } {
  let folders: Folders;
  let guard: Guard;

  // These hooks throw if a private file is imported, inlined as a data URL, or emitted as an asset.
  const guardHooks = {
    name: 'sealpost',
    enforce: 'pre',
    load: hook('pre', (id: string) => guard.checkModule(id)),
    transform: hook('post', (code: string, id: string) => {
      if (code.includes(';base64,')) guard.checkBundle({ [id]: { code } });
    }),
    generateBundle: hook('post', (_: unknown, bundle: Record<string, Output>) => guard.checkBundle(bundle)),
  };

  // This hook must run before that of Cloudflare's plugin, which opens the dev registry and handles requests.
  const serverHook = ({ isPreview }: { isPreview: boolean }) =>
    hook('pre', (server: Server) => {
      server.middlewares.use(guard.middleware(server.config));
      const isTest = server.config.plugins.some(({ name }) => /^vitest\b/.test(name));
      // Do not start Sealpost in middleware mode, in tests, or for the preview server in which a build prerenders.
      if (!server.httpServer || isTest || (isPreview && state.hasBuilt)) return;
      state.stack ??= new Stack(server.config);
      state.stack.follow(server, folders);
    });

  const plugin = {
    ...guardHooks,
    config({ root = '', server }: { root?: string; server?: { watch?: unknown } }) {
      const project = [resolve(root, dir), resolve(dir)].find(isProject) ?? resolve(root, dir);
      folders = { project, home: resolve(process.env.SEALPOST_HOME || homeOf(project)) };
      guard = new Guard(resolve(root), folders);
      // Hide Sealpost's files from the watcher. Tailwind scans every file, and would reload the page on each change.
      const sealpostPaths = [folders.home, ...[...SOURCES, ...GENERATED].map((name) => join(project, name))];
      const isSealpostPath = (path: string): boolean =>
        sealpostPaths.some((each) => (resolve(path) + sep).startsWith(each + sep));
      return {
        // Vite bundles web workers with a separate list of plugins.
        worker: { plugins: () => [{ ...guardHooks }] },
        // `watch: null` means that the app has turned the watcher off.
        ...(server?.watch !== null && { server: { watch: { ignored: [isSealpostPath] } } }),
      };
    },
    configResolved({ command, publicDir }: Config) {
      if (command !== 'build') return;
      state.hasBuilt = true;
      if (publicDir) guard.checkFolder(publicDir);
    },
    configureServer: serverHook({ isPreview: false }),
    configurePreviewServer: serverHook({ isPreview: true }),
  };
  return plugin;
}

/** A hook that runs before or after those of other plugins. */
const hook = (order: 'pre' | 'post', handler: unknown) => ({ order, handler });
