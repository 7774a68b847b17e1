// Compares the check of times in the client's `outboxRow` with the Worker's own code, which `sealpost/testing` runs.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { wranglerToml } from '../../npm/init/template.ts';
import { folder } from './installed.mjs';

const SEED = 20_270_108;
const CASES = 2_000;

/** The intents lack their content, so nothing is stored, and the refusal lists every fault. */
const JUDGE = `import { json } from 'node:stream/consumers';
import { outboxRow } from 'sealpost';
import { createTestClient } from 'sealpost/testing';
const [cases, sealpost, verdicts] = [await json(process.stdin), await createTestClient({ project: '.' }), []];
for (const times of cases) {
  const mail = { family: 'notice', idempotencyKey: 'key', to: 'ada@example.com', ...times };
  const { errors } = await sealpost.recordIntents([mail]).catch((error) => error);
  const worker = !errors.some(({ path }) => path.split('/')[3] in times);
  const client = await (async () => outboxRow(mail))().then(() => true, () => false);
  verdicts.push({ times, worker, client });
}
console.log(JSON.stringify(verdicts));`;

function randomTimes() {
  let state = SEED;
  const below = (limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  const pick = (items) => items[below(items.length)];
  const part = (usual, odd) => pick(below(12) === 0 ? odd : usual);
  const time = () =>
    part(['2028-02-28', '2028-02-29'], ['2027-02-29', '2028-13-01', '1969-12-31', '1970-01-01', '9999-12-30']) +
    part(['T', 't', ' '], ['', '_']) +
    part(['00:00:00', '22:00:00', '23:59:59', '23:59:60'], ['24:00:00', '12:60:00', '12:00', '12:00:61']) +
    part(['', '.5', '.000999999'], ['.', '.0123456789']) +
    part(['Z', 'z', '+01', ' -0800', '+05:30'], ['', '+24', '+1', '+01:60', ' UTC']);
  const duration = () =>
    part(['', '+', '-'], ['--']) +
    part(['P1D', 'PT24H', 'PT2H', 'P1DT1M1S', 'PT0S', 'P3660D'], ['P', 'PT', 'P1DT', 'P1M', 'p1d', 'P3661D', 'PT1S1M']);
  const bound = () => pick([time, duration])();
  const fields = Object.entries({
    businessAt: () => part([time], [duration])(),
    notBefore: bound,
    notAfter: bound,
    delay: () => part([0, 60_000, 31_622_400_000], [-1, 1.5, '5', 31_622_400_001]),
  });
  return Array.from({ length: CASES }, () =>
    Object.fromEntries(fields.filter(() => below(4) > 0).map(([name, value]) => [name, value()])),
  );
}

test(`outboxRow throws for exactly the times that the Worker refuses (seed ${SEED})`, async () => {
  const project = mkdtempSync(join(folder, 'times-'));
  cpSync(join(folder, 'node_modules', 'sealpost', 'dist', 'starter'), project, { recursive: true });
  writeFileSync(join(project, 'wrangler.toml'), wranglerToml({}));
  // A process takes only one project, and this one is shared with other tests.
  const judging = promisify(execFile)(process.execPath, ['--input-type=module', '--eval', JUDGE], { cwd: project });
  judging.child.stdin.end(JSON.stringify(randomTimes()));
  const verdicts = JSON.parse((await judging).stdout.trim().split('\n').at(-1));
  const differences = verdicts.filter(({ worker, client }) => worker !== client);
  assert.deepEqual(differences, []);
  const share = verdicts.filter(({ worker }) => worker).length / CASES;
  assert.ok(share > 0.2 && share < 0.8, `${share} of the cases are valid, so one verdict is hardly tested`);
});
