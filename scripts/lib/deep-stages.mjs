// The stages of `npm run test:deep`: what is slow and finds rare things. Each has both cores for itself.
import { existsSync } from 'node:fs';
import { countCargo, piece } from './gate.mjs';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { realServer } from './real-database.mjs';
import { schemathesisStage } from './schemathesis.mjs';
import { simulationPart } from './simulation-stage.mjs';
import { POSTFIX, nodeTests } from './stages.mjs';

/** Seeds of the simulation. It starts at a new one each time, and its last line names that. */
const SEEDS = 100_000;

/** How long the seeds may take: a slow machine runs as many as fit. */
const SEEDS_MINUTES_MAX = 20;

/** Mails that move from the Durable Object to sqld and back. */
const MOVED_MAILS = 100_000;

/** Seeds whose traces are compared with themselves. */
const SAME_SEEDS = 50;

/** Documents for each property of the fuzz tests; the gate takes proptest's own 256. */
const FUZZ_CASES = 10_000;

/** In the order in which a mistake is cheapest to learn of. */
export const deepStages = [
  { name: 'fuzz', run: fuzz },
  { name: 'sqld', needs: ['build'], run: realServer },
  { name: 'move', needs: ['build'], run: () => nodeTests('move', [], (name) => name === 'backup.test.mjs', 'object', { SEALPOST_MOVED_MAILS: MOVED_MAILS }) },
  { name: 'newsletter', needs: ['build'], run: () => nodeTests('newsletter', [], (name) => name === 'day-rows.test.mjs', 'object', { SEALPOST_NEWSLETTER: 1_500 }) },
  { name: 'postfix', needs: ['build'], run: postfix },
  { name: 'sdks', needs: ['build'], run: () => nodeTests('sdks') },
  { name: 'schemathesis', needs: ['build'], run: schemathesisStage },
  { name: 'mutants', run: () => mutants('mutants', 'decisions') },
  { name: 'mutants-more', run: () => mutants('mutants-more', 'share') },
  { name: 'same', run: () => simulate('same', '--seeds', SAME_SEEDS) },
  { name: 'interleavings', run: () => simulate('interleavings') },
  { name: 'exhaustive', run: () => simulate('exhaustive') },
  { name: 'days', run: () => simulate('days') },
  { name: 'planted', run: () => simulate('planted') },
  { name: 'seeds', run: () => simulate('seeds', '--seeds', SEEDS, '--minutes', SEEDS_MINUTES_MAX) },
].map((stage) => ({ needs: ['tools'], ...stage }));

/** These runs take many minutes, so their program is optimised. */
function simulate(name, ...options) {
  return simulationPart(name, options.map(String), { optimised: true });
}

async function mutants(name, which) {
  const { stdout } = await piece(name, pinnedNode, ['--disable-warning=ExperimentalWarning', 'scripts/mutants/main.ts', which]);
  return JSON.parse(stdout.trim().split('\n').at(-1));
}

function postfix() {
  const isInstalled = ['/usr/lib/postfix/sbin/master', '/usr/sbin/saslpasswd2'].every((path) => existsSync(path));
  if (!isInstalled) return { skipped: "Postfix is missing: it needs Debian's packages postfix, sasl2-bin and libsasl2-modules" };
  if (process.getuid() !== 0) return { skipped: 'only root can start Postfix' };
  return nodeTests('postfix', [], (name) => name === POSTFIX, 'providers');
}

async function fuzz() {
  const args = ['test', '--locked', '--test', 'fuzz'];
  const { output } = await piece('fuzz', 'cargo', args, { env: { PROPTEST_CASES: FUZZ_CASES }, count: countCargo });
  return countCargo(output);
}
