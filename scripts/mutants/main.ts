// Mutation testing: cargo-mutants changes the code in one place at a time, and checks that a unit test fails. With the
// argument `decisions`, this tests every mutant of the queue consumer's decisions and of the SMTP client. Otherwise it
// tests today's shard of the other modules without IO. The last line of output is the result, as JSON.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Failure, main, say } from '../../npm/lib/say.mjs';
import { nativeTargetDir } from '../lib/folders.mjs';
import { run, withoutProgress } from '../lib/programs.mjs';
import { ensureCargoTool } from '../lib/tools.mjs';
import { writeCrates } from './crates.ts';
import { faultsOf } from './survivors.ts';

const VERSION = '27.1.0';

/** The mutants of `SHARDED_PATHS` are divided into this many shards, one for each day. */
const SHARD_COUNT = 14;
const SHARDED_PATHS = ['src/mail/**', 'src/provider/**', 'src/render/**', 'src/config/policy.rs'];

/** The folder for the generated crates and the results. */
const FOLDER = join(nativeTargetDir, 'mutants');

/** The exit codes of a complete run of cargo-mutants: all mutants caught, some missed, and some timed out. */
const COMPLETED_EXIT_CODES = [0, 2, 3];

/** Cases for each property test. A few catch a relevant mutant, and more would slow the run of every mutant. */
const PROPERTY_TEST_CASES = 32;

async function mutate(options: string[]): Promise<{ passed: number; survivors: string[] }> {
  const program = await ensureCargoTool('cargo-mutants', VERSION, 'cargo-mutants', '2 min');
  writeCrates(FOLDER);
  const args = ['mutants', '--dir', FOLDER, '--output', FOLDER, '--colors', 'never', '--cargo-arg=--lib', ...options];
  // Most test runs are meant to fail, so backtraces and shrinking would only cost time.
  const env = {
    PROPTEST_CASES: PROPERTY_TEST_CASES,
    PROPTEST_MAX_SHRINK_ITERS: '0',
    RUST_BACKTRACE: '0',
    CARGO_TARGET_DIR: undefined,
  };
  const { code, stdout, stderr } = await run(program, args, { env });
  if (!COMPLETED_EXIT_CODES.includes(code))
    throw new Failure(`cargo-mutants ended with ${code}\n${withoutProgress(`${stdout}\n${stderr}`).slice(-4_000)}`);
  say(stdout);
  const mutantsListedAs = (name: string) =>
    readFileSync(join(FOLDER, 'mutants.out', `${name}.txt`), 'utf8').match(/.+/g) ?? [];
  if (mutantsListedAs('caught').length === 0) throw new Failure('No mutant was caught.');
  return {
    passed: mutantsListedAs('caught').length,
    survivors: [...mutantsListedAs('missed'), ...mutantsListedAs('timeout')],
  };
}

async function mutateDecisions(): Promise<object> {
  // In place, so that the next run finds the dependencies compiled.
  const { passed, survivors } = await mutate(['--package', 'decisions', '--package', 'smtp', '--in-place']);
  // survivors.ts names files without the folders of the generated crates.
  const faults = faultsOf(survivors.map((name) => name.replace(/^(decisions|smtp\/provider)\//, '')));
  if (faults.length > 0)
    throw new Failure(
      `${faults.join('\n')}\nAdd a unit test beside that code, or correct scripts/mutants/survivors.ts.`,
    );
  return { passed };
}

async function mutateTodaysShard(): Promise<object> {
  const shard = Math.floor(Date.now() / 86_400_000) % SHARD_COUNT;
  // The run for `decisions` covers the excluded folders.
  const files = [
    ...SHARDED_PATHS.flatMap((path) => ['--file', path]),
    '--exclude',
    'src/{provider/smtp,mail/route}/**',
  ];
  const { passed, survivors } = await mutate(['--shard', `${shard}/${SHARD_COUNT}`, '--jobs', '2', ...files]);
  // Some mutants do not change behaviour, so survivors are listed for review instead of failing the run.
  if (survivors.length === 0) return { passed };
  return { passed, skipped: `in share ${shard + 1} of ${SHARD_COUNT}, no unit test notices\n${survivors.join('\n')}` };
}

await main(async () => {
  const result = process.argv[2] === 'decisions' ? await mutateDecisions() : await mutateTodaysShard();
  say(JSON.stringify(result));
});
