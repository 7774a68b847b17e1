// Tests how the test client, whose clock stands still between two calls of `advance`, reads the times of an app.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { copyFileSync, cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { wranglerToml } from '../../npm/init/template.ts';
import { folder } from './installed.mjs';

test("the test client keeps the order of an app's changes, and its fresh links", async () => {
  const project = mkdtempSync(join(folder, 'clock-'));
  cpSync(join(folder, 'node_modules', 'sealpost', 'dist', 'starter'), project, { recursive: true });
  writeFileSync(join(project, 'wrangler.toml'), wranglerToml({}));
  copyFileSync(new URL('test-clock-cases.mjs', import.meta.url), join(project, 'cases.mjs'));
  // A process takes only one project, and the cases' fake timers must not reach other tests.
  const { code = 0, stdout } = await promisify(execFile)(process.execPath, ['--test-reporter=tap', 'cases.mjs'], {
    cwd: project,
    env: { ...process.env, NODE_TEST_CONTEXT: undefined },
  }).catch((error) => error);
  assert.deepEqual([code, /^# pass [1-9]/m.test(stdout)], [0, true], stdout);
});
