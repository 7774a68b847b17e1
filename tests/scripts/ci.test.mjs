// Tests .ci/run with stand-ins for npm and Node: a job in the background must still be able to fail the run.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { root } from '../../npm/lib/paths.mjs';
import { chosenStages } from '../../scripts/lib/chosen-stages.mjs';

const STAND_IN = '#!/bin/sh\necho "$*"\n[ "$*" != "$FAILING" ]\n';
const QUICK = ['run setup', 'run lint -- quick'];
const ALL = [...QUICK, 'test -- --long', 'run test:release -- --no-long', 'run lint -- slow'];

test('each command is shown and can fail the run, and only a quick one stops it', (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-ci-'));
  context.after(() => rmSync(folder, { recursive: true, force: true }));
  cpSync(join(root, '.ci'), join(folder, '.ci'), { recursive: true });
  for (const name of ['npm', 'node']) writeFileSync(join(folder, name), STAND_IN, { mode: 0o755 });
  for (const failing of ['', ...ALL]) {
    const env = { PATH: folder + delimiter + process.env.PATH, FAILING: failing };
    const { status, stdout } = spawnSync(join(folder, '.ci', 'run'), { env, encoding: 'utf8' });
    const shown = QUICK.includes(failing) ? ALL.slice(0, ALL.indexOf(failing) + 1) : ALL;
    assert.deepEqual([status, stdout.trim().split('\n')], [failing ? 1 : 0, shown], failing);
  }
});

test('those commands run each stage of the tests and the linters once', () => {
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const stagesOf = (command) => {
    const [script, , ...more] = command.replace(/^run /, '').split(' ');
    const args = scripts[script].split('scripts/test.mjs')[1].split(' ').filter(Boolean);
    // Every command begins with the stage `tools`.
    return chosenStages([...args, ...more])
      .slice(1)
      .map(({ name }) => name);
  };
  const required = new Set(['test', 'run test:release', 'run lint'].flatMap(stagesOf));
  assert.ok(required.has('simulation') && required.has('contract'));
  assert.deepEqual(ALL.slice(1).flatMap(stagesOf).sort(), [...required].sort());
});

test('advisories are checked on a schedule, and by no workflow that a push or a release needs', () => {
  const folder = join(root, '.github', 'workflows');
  const read = (name) => readFileSync(join(folder, name), 'utf8');
  const auditing = readdirSync(folder).filter((name) => /cargo[- ]deny|npm audit|audit\.yml/.test(read(name)));
  assert.deepEqual(auditing, ['audit.yml']);
  const [triggers] = read('audit.yml').match(/^on:\n( .*\n)+/m);
  assert.deepEqual(triggers.match(/(?<=^ {2})\w+/gm), ['schedule', 'workflow_dispatch']);
});
