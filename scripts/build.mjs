// `npm run build`: the Worker in release mode, with its sizes. With `--development`, the build of `npm start`.
import { main, sayPart } from '../npm/lib/say.mjs';
import { buildWorker, checkWorkerSize } from './lib/worker-build.mjs';

await main(async () => {
  if (process.argv[2] === '--development') return void (await buildWorker('development'));
  if (!(await buildWorker())) sayPart('build', 'up to date');
  checkWorkerSize();
});
