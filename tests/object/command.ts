// Runs `sealpost` commands for the backup tests, one after another in a single helper process (see tests/e2e/apart.ts).
// Tests that need signals or a real environment start their own process instead.
import { mock } from 'node:test';
import { backup, restore } from '../../npm/backup/index.ts';
import { Machine as NodeHost, sealpost as runCli } from '../../npm/lib/machine.mjs';
import { main as reportErrors } from '../../npm/lib/say.mjs';

// The command line is parsed in Wasm, which hands `backup` and `restore` back to Node through this callback.
const host = new NodeHost(async (verb, options) => {
  await reportErrors(() => (verb === 'backup' ? backup : restore)(options));
  return Number(process.exitCode);
});

/** Returns the exit code, and all that the command printed. */
export async function run(
  folder: string,
  args: string[],
  env: Record<string, string> = {},
): Promise<{ code: number; output: string }> {
  const texts: string[] = [];
  process.chdir(folder);
  process.env = { PATH: process.env.PATH, ...env };
  for (const stream of [process.stdout, process.stderr])
    mock.method(stream, 'write', (text: string) => texts.push(text) > 0);
  try {
    return { code: await runCli(host, args), output: texts.join('') };
  } finally {
    mock.reset();
    // Remove the command's signal handlers, which would otherwise pile up in this process.
    for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM']) process.removeAllListeners(signal);
  }
}
