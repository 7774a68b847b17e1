// Runs schemathesis over docs/openapi.json, against a stack of its own. The first argument is its Python; the others go to `st run`.
import { join } from 'node:path';
import { run } from '../../npm/lib/run.mjs';
import { STEADY } from '../e2e/checks.mjs';
import { startStack } from '../e2e/harness.mjs';
import { buildUsual } from './builds.mjs';
import { DOCUMENT } from './document.mjs';

const [python, ...more] = process.argv.slice(2);
const stack = await startStack({ vars: STEADY, build: buildUsual() });
try {
  // Until the relay has run, /health answers 503.
  await stack.tick();
  const config = join(import.meta.dirname, 'schemathesis.toml');
  const args = [
    '-m',
    'schemathesis.cli',
    '--no-color',
    '--config-file',
    config,
    'run',
    DOCUMENT,
    '--url',
    stack.settings.workerUrl,
    ...more,
  ];
  const env = {
    PRODUCER_TOKEN: stack.secrets.producerToken,
    OPERATOR_TOKEN: stack.secrets.operatorToken,
    no_proxy: '*',
  };
  const { code, stdout, stderr } = await run(python, args, { cwd: stack.home, env });
  process.stdout.write(stdout + stderr);
  process.exitCode = code;
} finally {
  await stack.stop();
}
