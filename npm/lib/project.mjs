// The project of this folder: families.toml and templates/, compiled to the module that the Worker reads when it starts. No Rust
// is needed for it: the compiler is Wasm.
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { runInNewContext } from 'node:vm';
import { generatedScript, generatedTypes } from './generated.mjs';
import { overwrite } from './overwrite.mjs';
import { program } from './parser.mjs';
import { buildDir, installed, project } from './paths.mjs';
import { Failure, say } from './say.mjs';

/** How long a folder must be quiet before it is compiled: editors write a file in several steps. */
export const QUIET_MS = 100;

/** How deep templates/ is read: a link may lead in a circle. */
const FOLDER_DEPTH_MAX = 8;

/** What is compiled. */
const SOURCES = ['families.toml', 'templates'];

/** `wrangler types` imports the Worker's module into an app's types. Without these, TypeScript would check its minified code. */
const WORKER_TYPES = `import { DurableObject, WorkerEntrypoint } from 'cloudflare:workers';

export default class Sealpost extends WorkerEntrypoint {}
export class SealpostBinding extends WorkerEntrypoint {}
export class SealpostDatabase extends DurableObject {}
`;

/** Compiles a folder: `{ families, templates, types, previews, warnings }`. Its mistakes are one `Failure` that names file, line and cure of each. */
export function compileProject(folder = project) {
  const read = (path) => {
    try {
      return readFileSync(join(folder, path));
    } catch (error) {
      return error.code === 'ENOENT' ? 'there is no such file' : error.message;
    }
  };
  let compiled;
  try {
    compiled = JSON.parse(program().compileProject(read, filesIn(join(folder, 'templates'))));
  } catch (error) {
    if (typeof error === 'string') throw new Failure(error);
    throw error;
  }
  checkTimeZones(compiled.families);
  return compiled;
}

/** The paths of the files below a folder, without hidden ones and installed packages. */
export function filesIn(folder, depth = 0) {
  if (!existsSync(folder) || depth > FOLDER_DEPTH_MAX) return [];
  return readdirSync(folder)
    .filter((name) => !name.startsWith('.') && name !== 'node_modules')
    .flatMap((name) => (statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory() ? filesIn(join(folder, name), depth + 1).map((file) => `${name}/${file}`) : [name]));
}

/**
 * Writes the module of a compiled project beside the Worker; returns whether it is another than before. Where the package is
 * installed, the types of the project's families are written, too.
 */
export function writeProject({ families, templates, types }, folder = buildDir) {
  mkdirSync(folder, { recursive: true });
  if (installed) {
    writeChanged(join(project, 'sealpost.d.ts'), generatedTypes(declarations(types)));
    writeChanged(join(folder, 'index.d.ts'), generatedTypes(WORKER_TYPES));
    // A bundler follows the nearest package.json. With the app's `"sideEffects": false`, it would drop project.js.
    writeChanged(join(folder, 'package.json'), '{}\n');
  }
  const wasm = join(folder, 'index_bg.wasm');
  const stamp = hash('sha256', JSON.stringify([existsSync(wasm) && hash('sha256', readFileSync(wasm)), families, templates]));
  const path = join(folder, 'project.js');
  const text = generatedScript(`globalThis.sealpost = ${JSON.stringify({ families, templates, stamp })};\n`);
  if (existsSync(path) && readFileSync(path, 'utf8').trimEnd() === text.trimEnd()) return false;
  // With an empty module the Worker cannot start, and a wrangler that is reloading would exit.
  overwrite(path, text);
  return true;
}

/** The module that `writeProject` writes for the Worker. */
export const projectModule = join(buildDir, 'project.js');

/** The stamp in it; nothing while it is being written. */
export function projectStamp() {
  return existsSync(projectModule) ? /"stamp":"(\w+)"\};\n+$/.exec(readFileSync(projectModule, 'utf8'))?.[1] : undefined;
}

/** The names of the families in it. @returns {string[]} */
export function projectFamilies() {
  return runInNewContext(readFileSync(projectModule, 'utf8')).families.map(({ name }) => name);
}

/** Writes a file unless it has this content, so that no watcher wakes for nothing. Returns whether it did. */
export function writeChanged(path, content) {
  if (existsSync(path) && readFileSync(path).equals(Buffer.from(content))) return false;
  writeFileSync(path, content);
  return true;
}

function declarations(types) {
  const members = types.trimEnd().replace(/^(?=.)/gm, '  ');
  return `import type { KeyPart, Word } from 'sealpost';

declare module 'sealpost' {
  interface Families {
${members}
  }
}
`;
}

/**
 * Compiles whatever is saved from now on into `out`, and says so with `tell`; a mistake leaves the Worker as it is. Resolves, once
 * it watches, with what ends it.
 */
export async function watchProject({ folder = project, out = buildDir, tell = say } = {}) {
  // Not at the top: a clone imports this file before it has installed its packages.
  const { watch } = await import('chokidar');
  const isSource = (path) => ['', ...SOURCES].includes(relative(folder, path).split(sep)[0]);
  let watcher;
  let timer;
  let mistake;
  let warned = [];
  const compile = () => {
    try {
      const compiled = compileProject(folder);
      for (const warning of compiled.warnings) if (!warned.includes(warning)) tell(`warning    ${warning}`);
      warned = compiled.warnings;
      if (writeProject(compiled, out)) tell('templates  compiled; the Worker starts with them in a moment');
      else if (mistake) tell('templates  compiled; they are as the Worker has them');
      mistake = undefined;
    } catch (error) {
      if (error.message !== mistake) tell(`templates  ${error.message}`);
      mistake = error.message;
    }
  };
  const changed = () => {
    clearTimeout(timer);
    timer = setTimeout(start, QUIET_MS);
  };
  // A watcher stays with a folder that was moved away or removed, so every change gets a new one. The files are read when that one
  // is ready: what is saved in between is not missed.
  const start = () => {
    watcher?.close();
    watcher = watch(folder, { ignoreInitial: true, ignored: (path) => !isSource(path) });
    // The system's own events: chokidar has none for a file that is replaced by one of the same age.
    watcher.on('raw', (event, name, { watchedPath }) => isSource(resolve(watchedPath, name ?? '')) && changed());
    watcher.on('all', changed);
    watcher.on('error', (error) => tell(`templates  a change may go unseen: ${error.message}`));
    return new Promise((ready) => watcher.once('ready', () => ready(compile())));
  };
  await start();
  return () => {
    clearTimeout(timer);
    return watcher.close();
  };
}

/** Fails where a family names a zone that no runtime knows: its mails would wait for a person, one by one. */
export function checkTimeZones(families) {
  for (const { name, time_zone: zone } of families.filter((family) => family.time_zone !== null)) {
    try {
      new Intl.DateTimeFormat('en', { timeZone: zone });
    } catch {
      throw new Failure(`families.toml: family ${JSON.stringify(name)}: there is no time zone ${JSON.stringify(zone)}; take an IANA name such as Europe/Berlin.`);
    }
  }
}
