// Starts a local stack and fuzzes it with schemathesis, which generates requests from docs/openapi.json. The first
// argument is a Python interpreter that has schemathesis installed. Further arguments go to `schemathesis run`.
import { join } from 'node:path';
import { run } from '../../npm/lib/run.mjs';
import { STEADY } from '../e2e/checks.mjs';
import { startStack } from '../e2e/harness.mjs';
import { buildUsual } from './builds.mjs';
import { DOCUMENT } from './document.mjs';

const [python, ...extraArgs] = process.argv.slice(2);
// `STEADY` turns off rate limits, and `buildUsual` builds the Worker with the repository's mail templates.
const stack = await startStack({ vars: STEADY, build: buildUsual() });
try {
  // /health responds with 503 until the Worker's scheduled job has run once.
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
    ...extraArgs,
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
