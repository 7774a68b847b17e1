// Makes `dist/`, which is the npm package `sealpost` together with `npm/`. npm runs this for `npm pack`, for `npm publish`
// and where the package is installed from git; and in a clone after each installation, where there is nothing to do.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildClient } from './lib/client-build.mjs';
import { generatedScript } from '../npm/lib/generated.mjs';
import { BUNDLES, buildDir, dist, nodeModule, pinnedNode, programDir, root } from '../npm/lib/paths.mjs';
import { mustRun } from './lib/programs.mjs';
import { main } from '../npm/lib/say.mjs';
import { buildWorker, checkWorkerSize } from './lib/worker-build.mjs';

/** Only where a package is made does npm say where it comes from. */
const isPacked = Boolean(process.env.npm_package_resolved);

if (isPacked) await main(makePackage);

async function makePackage() {
  await buildWorker();
  // Silently, because scripts read the name of the tarball from the output of `npm pack`.
  checkWorkerSize(() => {});
  await buildClient();
  rmSync(dist, { recursive: true, force: true });
  cpSync(join(buildDir, 'index_bg.wasm'), join(dist, 'worker', 'index_bg.wasm'));
  for (const name of ['index.js', 'worker.js']) {
    writeFileSync(join(dist, 'worker', name), generatedScript(readFileSync(join(buildDir, name), 'utf8')));
  }
  cpSync(programDir, join(dist, 'wasm'), { recursive: true });
  cpSync(join(root, 'client', 'dist'), join(dist, 'client'), { recursive: true });
  cpSync(join(root, 'npm', 'starter'), join(dist, 'starter'), { recursive: true });
  // What the flows send, for a project that wants them.
  for (const name of ['families.toml', 'templates']) cpSync(join(root, name), join(dist, 'flows', name), { recursive: true });

  const esbuild = ['--bundle', '--platform=node', '--format=esm', '--external:libsql', '--external:sealpost', '--external:./npm/lib/*', '--log-level=warning'];
  // Its `main` loads its other files in a way that no bundler follows.
  esbuild.push('--alias:jsonc-parser=jsonc-parser/lib/esm/main.js');
  for (const [name, source] of Object.entries({ ...BUNDLES, testing: 'testing/index.ts', 'testing-inbox': 'testing/inbox.ts', vite: 'vite/index.ts' })) {
    await mustRun('esbuild', nodeModule('esbuild', 'bin', 'esbuild'), [join(root, 'npm', source), ...esbuild, `--outfile=${join(dist, `${name}.mjs`)}`]);
  }

  // For loaders that cannot require an ES module, such as Jest's. Node.js and bundlers can: the conditions `module-sync`
  // and `module` in package.json keep them from this copy, whose SealpostError would be a second class. It is not bundled,
  // so that `sealpost` and `sealpost/flows` share that class too.
  const commonJs = ['--format=cjs', '--log-level=warning', `--outdir=${join(dist, 'commonjs')}`];
  await mustRun('esbuild', nodeModule('esbuild', 'bin', 'esbuild'), [join(dist, 'client', '*.js'), ...commonJs]);
  writeFileSync(join(dist, 'commonjs', 'package.json'), '{ "type": "commonjs" }\n');

  // Of the packages in these bundles and in the Worker, these ask for their notice; the others are under MIT-0.
  cpSync(nodeModule('punycode.js', 'LICENSE-MIT.txt'), join(dist, 'LICENSE-punycode.txt'));
  cpSync(nodeModule('csv-parse', 'LICENSE'), join(dist, 'LICENSE-csv-parse.txt'));
  cpSync(nodeModule('@babel/parser', 'LICENSE'), join(dist, 'LICENSE-babel-parser.txt'));
  cpSync(nodeModule('jsonc-parser', 'LICENSE.md'), join(dist, 'LICENSE-jsonc-parser.txt'));
  cpSync(nodeModule('fflate', 'LICENSE'), join(dist, 'LICENSE-fflate.txt'));
  cpSync(nodeModule('tldts', 'LICENSE'), join(dist, 'LICENSE-tldts.txt'));
  await mustRun('notices', pinnedNode, [join(root, 'scripts', 'notices.ts'), join(dist, 'LICENSE-crates.txt')]);

  // From these files alone, whose exports spell their types out.
  const declare = ['--ignoreConfig', '--declaration', '--emitDeclarationOnly', '--noCheck', '--noResolve', '--rootDir', join(root, 'npm'), '--outDir', dist];
  await mustRun('tsc', pinnedNode, [nodeModule('typescript', 'bin', 'tsc'), ...declare, ...['testing/index.ts', 'testing/inbox.ts', 'vite/index.ts'].map((name) => join(root, 'npm', name))]);

  // Each project has families of its own: `sealpost build` declares them.
  change(join(dist, 'client', 'schema.d.ts'), /(export interface Families \{)[^]*?\n\}/, '$1}');

  // What every key means stands above the first family.
  const families = join(dist, 'starter', 'families.toml');
  const [keys] = readFileSync(join(root, 'families.toml'), 'utf8').split(/^\[/m);
  writeFileSync(families, keys + readFileSync(families, 'utf8'));
}

function change(path, pattern, replacement) {
  const text = readFileSync(path, 'utf8');
  if (!pattern.test(text)) throw new Error(`${path}: ${pattern} is not there`);
  writeFileSync(path, text.replace(pattern, replacement));
}
