// Makes an app's TypeScript see the types that Sealpost generates for its families (kinds of mail), during
// `sealpost init --in-app`.
import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { WorkerApp } from './app.ts';
import type { Changes } from './changes.ts';
import { type RawConfig, readLeniently } from './config.ts';
import { formatList, withItem } from './config-edit.ts';
import { pathFrom } from './text.ts';

/**
 * Adds the generated sealpost.d.ts to each tsconfig that covers the app's server code, and excludes the built Worker
 * from a tsconfig that includes all files.
 */
export function includeTypes({ folder, main }: WorkerApp, relativeProject: string, changes: Changes): void {
  const serverFolders = main ? pathFrom(folder, main).split('/', 1) : ['src', 'app', 'functions'];
  for (const name of readdirSync(folder).filter((each) => /^tsconfig(\..+)?\.json$/.test(each))) {
    const path = join(folder, name);
    const config = readLeniently(path);
    const add = (key: 'files' | 'include' | 'exclude', what: string, item: string): void => {
      if ([config[key]].flat().some((each) => each === item || each === `./${item}`)) return;
      changes.add(path, what, formatList(path, [key], item), (text) => withItem(path, text, [key], item));
    };
    const includedFolders = [config.include ?? []]
      .flat()
      .map((pattern) => String(pattern).replace(/^\.\//, '').split('/')[0] ?? '');
    // A new `include` would replace an inherited one, so `files` is used then.
    const inherits = inheritsInclude(config, folder);
    if (inherits || includedFolders.some((start) => serverFolders.includes(start)))
      add(inherits ? 'files' : 'include', "your families' types", `${relativeProject}/sealpost.d.ts`);
    if (config.exclude && config.include?.includes('**/*'))
      add('exclude', `an exception for ${relativeProject}/build/`, `${relativeProject}/build`);
  }
}

function inheritsInclude(tsconfig: RawConfig, folder: string): boolean {
  if (tsconfig.include) return false;
  // A base in a hidden folder is generated and may not exist yet, so it is assumed to have an `include`.
  return [tsconfig.extends ?? []]
    .flat()
    .some((base) => /^\.\/\./.test(base) || (base.endsWith('.json') && readLeniently(resolve(folder, base)).include));
}
