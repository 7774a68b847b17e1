// `npm run setup`: installs every tool ahead of time, for a machine that will be offline later.
import { main, say } from '../npm/lib/say.mjs';
import { ensureChromium } from './lib/chromium.mjs';
import { ensureAppModules, ensureNodeModules } from './lib/npm.mjs';
import { ensureRust } from './lib/rust.mjs';
import { compileBindgen } from './lib/wasm.mjs';
import { ensureWasmTarget } from './lib/wasm-target.mjs';

await main(async () => {
  await ensureRust();
  await ensureNodeModules();
  await ensureWasmTarget();
  await compileBindgen();
  await ensureAppModules();
  const missing = await ensureChromium();
  say(missing ? `all tools are in place but the browser of the tests: ${missing}` : 'all tools are in place');
});
