// `npm test`: the tests. `npm run lint`: the linters. `npm run check`: the fast part of both. `npm run test:deep`: what is slow and
// finds rare things. `npm test -- --only native,e2e`: some stages of any of them.
import { deepStages } from './lib/deep-stages.mjs';
import { Failure, main } from '../npm/lib/say.mjs';
import { runGate, withNeeds } from './lib/gate.mjs';
import { lintStages } from './lib/lint-stages.mjs';
import { stages } from './lib/stages.mjs';
import { INTERRUPTED, untilAskedToStop } from '../npm/lib/stop.mjs';

const all = [...stages, ...lintStages, ...deepStages];

/** Runs these stages and what they need: a fresh clone has no tools and no Worker, and an older build must not be tested. */
const runNamed = (names) => runGate(withNeeds(all, ['tools', ...names]));

await main(async () => {
  untilAskedToStop().promise.then(() => process.exit(INTERRUPTED));
  const [option, value, surplus] = process.argv.slice(2);
  if (option === undefined) return runGate(stages);
  if (option === '--fast' && value === undefined) return runGate(all.filter(({ fast }) => fast).map((stage) => (stage.fast === true ? stage : { ...stage, run: stage.fast })));
  if (option === '--lint' && value === undefined) return runNamed(lintStages.map((stage) => stage.name));
  if (option === '--deep' && value === undefined) return runNamed(deepStages.map((stage) => stage.name));
  const names = option === '--only' && surplus === undefined ? (value ?? '').split(',') : [];
  const unknown = names.filter((name) => !all.some((stage) => stage.name === name));
  if (names.length === 0 || unknown.length > 0) {
    throw new Failure(`usage: npm test [-- --fast | --lint | --deep | --only STAGE,STAGE]; the stages are ${all.map((stage) => stage.name).join(', ')}`);
  }
  return runNamed(names);
});
