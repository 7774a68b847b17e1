// Tests what `sealpost check` says about a folder whose families or templates have changed since its deployment.
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { projectLine } from '../../npm/deploy/check-project.ts';
import { root } from '../../npm/lib/paths.mjs';
import { compileProject } from '../../npm/lib/project.mjs';

test('check names the families and templates that differ from the deployed ones', (context) => {
  const home = mkdtempSync(join(tmpdir(), 'sealpost-check-'));
  context.after(() => rmSync(home, { recursive: true }));
  cpSync(join(root, 'npm', 'starter'), home, { recursive: true });
  const edit = (path, text, replacement) =>
    writeFileSync(join(home, path), readFileSync(join(home, path), 'utf8').replace(text, replacement));
  const deployed = compileProject(home).templates.digests;
  const compare = () => projectLine(compileProject(home).templates.digests, deployed, 'npx sealpost deploy staging');

  edit('families.toml', /^#.*/gm, '');
  edit('templates/welcome/body.html', /\r?\n/g, '\r\n');
  assert.equal(compare()[0], 'project');

  edit('families.toml', '[family.mailing]', '[family.constructor]');
  edit('families.toml', '"10m"', '"5m"');
  edit('templates/welcome/body.de.html', 'Jetzt', 'Gleich');
  appendFileSync(join(home, 'templates', 'unsubscribe.toml'), '[titles]\nconstructor = "News"\n');
  const [part, text] = compare();
  assert.equal(part, 'warning');
  assert.deepEqual(text.split('\n  ').slice(1, -1), [
    'families not deployed: constructor',
    'families that differ: sign_in_code',
    'families only in the deployment: mailing',
    'templates that differ: unsubscribe.toml, welcome',
  ]);
  assert.match(text, /`npx sealpost deploy staging`/);
});
