// Tests when the build scripts may reuse an existing Worker build, and which features of serde_json it gets.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mustRun } from '../../scripts/lib/programs.mjs';
import { WASM_PACKAGES } from '../../scripts/lib/wasm.mjs';
import { serves } from '../../scripts/lib/worker-build.mjs';

/** Lists the purposes that a build may be reused for. Its stamp is "SOURCE_HASH PURPOSE"; the current hash is "abc". */
const reusableFor = (stamp) =>
  ['development', 'profiling', 'release'].filter((purpose) => serves(stamp, 'abc', purpose));

test('a build is reused only for its own purpose or for development', () => {
  assert.deepEqual(reusableFor('abc development'), ['development']);
  assert.deepEqual(reusableFor('abc profiling'), ['development', 'profiling']);
  assert.deepEqual(reusableFor('abc release'), ['development', 'release']);
});

test('a build from different sources is never reused', () => {
  assert.deepEqual(reusableFor('abd release'), []);
  assert.deepEqual(reusableFor(''), []);
});

test('no dependency of the tools changes how the Worker reads and writes JSON', async () => {
  // Cargo merges the features of packages that are built together. `{f}` prints those that serde_json ends up with.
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
