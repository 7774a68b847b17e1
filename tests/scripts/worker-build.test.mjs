import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mustRun } from '../../npm/lib/run.mjs';
import { WASM_PACKAGES } from '../../scripts/lib/wasm.mjs';
import { serves } from '../../scripts/lib/worker-build.mjs';

const served = (stamp) => ['development', 'profiling', 'release'].filter((purpose) => serves(stamp, 'abc', purpose));

test('only a release build is released, and any build serves development', () => {
  assert.deepEqual(served('abc development'), ['development']);
  assert.deepEqual(served('abc profiling'), ['development', 'profiling']);
  assert.deepEqual(served('abc release'), ['development', 'release']);
});

test('a build of other sources serves nothing', () => {
  assert.deepEqual(served('abd release'), []);
  assert.deepEqual(served(''), []);
});

test('no dependency of the tools changes how the Worker reads and writes JSON', async () => {
  const { stdout } = await mustRun('cargo tree', 'cargo', [
    'tree',
    '--locked',
    ...WASM_PACKAGES,
    '--invert=serde_json',
    '--depth=0',
    '--format={f}',
  ]);
  assert.equal(stdout.trim(), 'default,float_roundtrip,std');
});
