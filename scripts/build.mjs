// `npm run build`: the Worker in release mode, with its sizes. With `--development`, the build of `npm start`.
// `--compile-only` runs only cargo, and leaves build/ to the tests that are using it.
import { main, sayPart } from '../npm/lib/say.mjs';
import { untilAskedToStop } from '../npm/lib/stop.mjs';
import { compileWasm } from './lib/wasm.mjs';
import { buildWorker, checkWorkerSize } from './lib/worker-build.mjs';

await main(async () => {
  if (process.argv[2] === '--compile-only') {
    untilAskedToStop();
    return void (await compileWasm(true));
  }
  if (process.argv[2] === '--development') return void (await buildWorker('development'));
  if (!(await buildWorker())) sayPart('build', 'up to date');
  checkWorkerSize();
});
