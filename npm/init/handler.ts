// Adds a sample event handler to an app during `sealpost init --in-app`. The handler is a class that Sealpost calls
// through a service binding, so the app's main module has to export it.
import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { App } from './app.ts';
import { type Changes, textOf } from './changes.ts';
import { dependsOn, manifestIn } from './packages.ts';
import { hasExport, inStyleOf, withExport } from './source.ts';
import { HANDLER_CLASS } from './template.ts';
import { poolConfigsIn } from './test-pool.ts';
import { pathFrom } from './text.ts';

const HANDLER = `import { WorkerEntrypoint } from 'cloudflare:workers';
import type { MailEvent } from 'sealpost';

/**
 * Sealpost tells this class what became of each mail.
 * If it throws, the event comes again; any event may come twice.
 */
export class ${HANDLER_CLASS} extends WorkerEntrypoint {
  onEvent(event: MailEvent) {
    if (event.type === 'email.bounced') {
      console.warn('A mail bounced:', event.data.email_id);
    }
  }
}
`;

/** The usual folders of packages and build outputs. This also works for an app without a Git repository. */
const GENERATED = /(^|\/)(\.[^./][^/]*|node_modules|dist|build|out|_worker\.js)(\/|$)/;

const isTypeScript = (path: string): boolean => /\.[cm]?tsx?$/.test(path);

/** Whether a file is hand-written source. An edit of a build output would be lost with the next build. */
export function isSource(app: string, path: string): boolean {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile() || GENERATED.test(pathFrom(app, path))) return false;
  const isIgnored = (each: string): boolean => spawnSync('git', ['check-ignore', each], { cwd: app }).status === 0;
  // If Git ignores the whole app, being ignored does not mark a file as generated.
  return !isIgnored(path) || isIgnored(join(app, 'package.json'));
}

/**
 * Returns the reason why the handler could break this app, or undefined if it is safe to add. The usual reason is that
 * the handler imports `cloudflare:workers`, which Node.js cannot load.
 */
export function whyNoHandler(
  { folder, viteConfig, hasCloudflarePlugin }: App,
  main: string | undefined,
): string | undefined {
  if (!main) return 'it has no main module of its own';
  const code = textOf(main);
  // A module with such an import already cannot run in plain Node.js.
  if (/['"](cloudflare|virtual):/.test(code) || hasExport(code, HANDLER_CLASS)) return undefined;
  if (!/\bexport\b/.test(code)) return 'its main module is not an ES module';
  if (/\bexport type \w+ = typeof\b/.test(code))
    return "a front end without Workers' types may import a type of its main module";
  const hasTests = Object.entries(manifestIn(folder).scripts ?? {}).some(
    ([name, line]) => /^test/.test(name) && !/^echo/.test(line),
  );
  if (hasTests && poolConfigsIn(folder).length === 0) return 'its tests may load the main module in Node.js';
  if (hasCloudflarePlugin) return undefined;
  if (viteConfig) return 'Vite may load its main module in Node.js';
  const hasTypes =
    dependsOn(folder, '@cloudflare/workers-types') || existsSync(join(folder, 'worker-configuration.d.ts'));
  return isTypeScript(main) && !hasTypes ? 'it lacks the types that `wrangler types` writes' : undefined;
}

/** Plans the handler's file beside the main module, and its export. A JavaScript app gets it without the types. */
export function addHandler(app: string, main: string, changes: Changes): void {
  if (hasExport(textOf(main), HANDLER_CLASS)) return;
  const path = join(dirname(main), isTypeScript(main) ? 'mail-events.ts' : 'mail-events.js');
  const code = inStyleOf(
    textOf(main),
    isTypeScript(main) ? HANDLER : HANDLER.replace(/^import type.*\n|: MailEvent/gm, ''),
  );
  const hasHandlerFile =
    hasExport(textOf(path), HANDLER_CLASS) ||
    changes.add(path, "the handler of your mails' events", code, () => (existsSync(path) ? undefined : code));
  // With Node's own module resolution, TypeScript refuses a relative path without a file extension.
  const extension = /^[^/\n]*"module\w*"\s*:\s*"node(next|1[68]|2\d)"/im.test(textOf(join(app, 'tsconfig.json')))
    ? '.js'
    : '';
  const line = `export { ${HANDLER_CLASS} } from './mail-events${extension}';`;
  changes.add(main, `the export ${HANDLER_CLASS}`, line, (text) =>
    hasHandlerFile ? withExport(text, HANDLER_CLASS, './mail-events', extension) : undefined,
  );
}
