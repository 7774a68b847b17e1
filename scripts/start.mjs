// `npm start`: builds what is missing and runs the whole of Sealpost on this machine until Ctrl-C.
import * as example from './lib/app.mjs';
import { runStack } from '../npm/lib/dev.mjs';
import { ensureAppModules } from './lib/npm.mjs';
import { main } from '../npm/lib/say.mjs';
import { buildWorker } from './lib/worker-build.mjs';

const build = async () => {
  // What keeps the example app from starting is said once the others are up.
  await Promise.all([buildWorker('development'), ensureAppModules().catch(() => {})]);
};

await main(() => runStack({ build, example }));
