// @ts-check
// `npm run test:live` installs the npm packages, and runs tests/live/main.ts with the Node.js version that they pin.
// This launcher is JavaScript, because the system's Node.js may be unable to run TypeScript.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { pinnedNode, root } from '../npm/lib/paths.mjs';
import { main } from '../npm/lib/say.mjs';
import { ensureNodeModules } from './lib/npm.mjs';

await main(async () => {
  await ensureNodeModules();
  const nodeArgs = ['--disable-warning=ExperimentalWarning', join(root, 'tests', 'live', 'main.ts')];
  const child = spawn(pinnedNode, [...nodeArgs, ...process.argv.slice(2)], { stdio: 'inherit' });
  // The terminal sends Ctrl-C to the child too. Keep waiting, because the test needs time to clean up.
  process.on('SIGINT', () => {});
  process.on('SIGTERM', () => child.kill());
  const [code] = await once(child, 'exit');
  return code ?? 1;
});
