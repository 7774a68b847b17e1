// Loads the build of Sealpost that the benchmarks measure. It comes from a whole checkout, which may be of another
// version, because the schema, settings and SQL statements must match the Worker.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { experimental_readRawConfig as readRawConfig } from 'wrangler';
import type { wranglerToml } from '../npm/init/template.ts';
import { Failure } from '../npm/lib/say.mjs';
import type { Consumer } from './queue.ts';

const WORKER_FILES = ['index.js', 'worker.js', 'index_bg.wasm'];

export interface Build {
  checkout: string;
  /** Generates the wrangler.toml of a new project, as this version's `init` does. */
  wranglerToml(...given: Parameters<typeof wranglerToml>): Promise<string>;
  /** The entry module of the Worker, built with benches/families.toml. */
  main: string;
  /** The path of its wrangler.toml. */
  config: string;
  /** The queue consumer's settings from that file. */
  consumer: Consumer;
  /** Builds the Worker for the project in a folder, and returns its entry module. */
  forProject(folder: string): string;
  migrate(databaseUrl: string): Promise<unknown>;
  /** Returns the name of the file that defines a statement, or else the statement's first words. */
  nameOf(sql: string): string;
}

/**
 * Copies the Worker of a checkout into `home`. It must be a release build, unless the benchmark records a CPU profile
 * (`isProfiled`).
 */
export async function loadBuild(checkout: string, home: string, isProfiled: boolean): Promise<Build> {
  const requiredPaths = [...WORKER_FILES.map((file) => join('build', file)), join('npm', 'wasm')];
  const missing = requiredPaths.find((path) => !existsSync(join(checkout, path)));
  if (missing)
    throw new Failure(
      `${checkout} has no ${missing}: --build takes a checkout of Sealpost in which \`npm run build\` has run.`,
    );
  // A release build has no function names, so finding this common one reveals another kind of build.
  if (!isProfiled && readFileSync(join(checkout, 'build', 'index_bg.wasm')).includes('drop_in_place<')) {
    throw new Failure(`${checkout} has no release build of the Worker: run \`npm run build\` there.`);
  }
  const importFromCheckout = (name: string) => import(pathToFileURL(join(checkout, 'npm', 'lib', name)).href);
  const { compileProject, writeProject } = await importFromCheckout('project.mjs');
  const folder = join(home, 'build');
  mkdirSync(folder);
  for (const file of WORKER_FILES) cpSync(join(checkout, 'build', file), join(folder, file));

  cpSync(join(import.meta.dirname, 'families.toml'), join(folder, 'families.toml'));
  writeProject(compileProject(folder), folder);

  const config = join(checkout, 'wrangler.toml');
  const names = statementNames(join(checkout, 'src', 'db'));
  return {
    checkout,
    wranglerToml: async (...given) => (await importFromCheckout('../init/template.ts')).wranglerToml(...given),
    main: join(folder, 'index.js'),
    config,
    consumer: readRawConfig({ config }).rawConfig.queues?.consumers?.[0] as Consumer,
    forProject: (project) => {
      for (const file of WORKER_FILES) cpSync(join(folder, file), join(project, 'build', file));
      writeProject(compileProject(project), join(project, 'build'));
      return join(project, 'build', 'index.js');
    },
    migrate: (await importFromCheckout('stack.mjs')).migrate,
    nameOf: (sql) => names.get(normaliseSql(sql)) ?? normaliseSql(sql).slice(0, 40),
  };
}

/**
 * Maps the text of each SQL statement to its file's name. A `{name}` in a statement is replaced by fragments/name.sql,
 * as the Worker does.
 */
function statementNames(folder: string): Map<string, string> {
  const expandedSql = (path: string): string =>
    readFileSync(join(folder, path), 'utf8')
      .replace(/^ *--.*\n/gm, '')
      .replace(/\{(\w+)\}/g, (_, name) => expandedSql(`fragments/${name}.sql`).trimEnd());
  const files = readdirSync(join(folder, 'queries'), { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.sql'),
  );
  return new Map(files.map((file) => [normaliseSql(expandedSql(`queries/${file}`)), file.replace(/\.sql$/, '')]));
}

function normaliseSql(sql: string): string {
  return sql
    .replace(/--.*/g, '')
    .replace(/\s+/g, ' ')
    .replace(/(?<=\() | (?=\))/g, '')
    .trim();
}
