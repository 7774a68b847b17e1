// The test stage that runs schemathesis, which generates requests from docs/openapi.json and validates the responses.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { toolsCache } from './folders.mjs';
import { piece } from './gate.mjs';
import { mustRun, run, which } from './programs.mjs';

const VERSION = '4.32.5';

/** Installs schemathesis if necessary, and runs it against a separate local Sealpost. */
export async function schemathesisStage() {
  const folder = join(toolsCache, `schemathesis-${VERSION}`);
  const python = join(folder, 'bin', 'python');
  // This marker is written last, so that an interrupted installation is repeated.
  const stamp = join(folder, 'installed');
  if (!existsSync(stamp)) {
    if (!which('python3') || (await run('python3', ['-m', 'venv', '--clear', folder])).code !== 0) {
      return { skipped: 'schemathesis needs Python 3 with its module venv: install both' };
    }
    await mustRun(
      'pip install',
      python,
      ['-m', 'pip', 'install', '--quiet', '--disable-pip-version-check', `schemathesis==${VERSION}`],
      { label: 'tools' },
    );
    writeFileSync(stamp, '');
  }
  // `piece` runs the script, logs its output, and shows that output if the script fails.
  await piece('schemathesis', pinnedNode, [join('tests', 'contract', 'schemathesis.mjs'), python]);
}
