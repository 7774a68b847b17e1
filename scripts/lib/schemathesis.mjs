// Requests that schemathesis makes up from docs/openapi.json, and its checks of the Worker's answers.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pinnedNode, toolsCache } from '../../npm/lib/paths.mjs';
import { mustRun, run, which } from '../../npm/lib/run.mjs';
import { piece } from './gate.mjs';

const VERSION = '4.32.5';

/** Installs schemathesis where it is missing, and runs it against a stack of its own. */
export async function schemathesisStage() {
  const folder = join(toolsCache, `schemathesis-${VERSION}`);
  const python = join(folder, 'bin', 'python');
  // Written last: a broken installation is made again.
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
  await piece('schemathesis', pinnedNode, [join('tests', 'contract', 'schemathesis.mjs'), python]);
}
