// Tests that no command writes personal data into a folder that an app's dev server serves.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { requireUnserved } from '../../npm/backup/served.ts';
import { Machine } from '../../npm/lib/machine.mjs';
import { pinnedNode, sealpostCommand } from '../../npm/lib/paths.mjs';

const PLAIN = 'export default {};';
const WITH_PLUGIN = "import { sealpost } from 'sealpost/vite'; export default { plugins: [sealpost()] };";
const VITE_APP = { 'package.json': '{}', 'vite.config.ts': PLAIN };
const WORKSPACE = { 'package.json': '{ "workspaces": ["apps/*"] }', 'apps/web/vite.config.ts': PLAIN };
const SERVED = /would hand out .* Nothing was written\. Name a file outside the app, such as --/;

function folderWith(context, files) {
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-served-'));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

for (const [name, files, path, refused] of [
  ['a Vite app', VITE_APP, 'mail.db', 'all'],
  ['a package inside a Vite app', { ...VITE_APP, 'mail/package.json': '{}' }, 'mail/mail.db', 'all'],
  ['an app that runs Vite without a configuration', { 'package.json': '{ "scripts": { "dev": "vite" } }' }, 'a', 'all'],
  ['the package around a Vite app', { 'package.json': '{}', 'web/vite.config.ts': PLAIN }, 'mail.db', 'all'],
  [
    'an app whose framework brings Vite',
    {
      'package.json': '{ "dependencies": { "frame": "1" } }',
      'node_modules/frame/package.json': '{ "dependencies": { "vite": "8" } }',
    },
    'mail.db',
    'all',
  ],
  [
    'the workspace of a Vite app',
    { ...WORKSPACE, 'apps/web/package.json': '{ "scripts": { "dev": "x" } }' },
    'a',
    'all',
  ],
  ['the workspace of a library', { ...WORKSPACE, 'apps/web/package.json': '{}' }, 'mail.db', 'none'],
  ['an app with the plugin', { ...VITE_APP, 'vite.config.ts': WITH_PLUGIN }, 'mail.db', 'exports'],
  ['the public folder of that app', { ...VITE_APP, 'vite.config.ts': WITH_PLUGIN }, 'public/old/mail.db', 'all'],
  ["a Worker's assets", { 'wrangler.jsonc': '{ "assets": { "directory": "./www/" } }' }, 'www/mail.db', 'all'],
  ['the folder beside those', { 'wrangler.jsonc': '{ "assets": { "directory": "./www/" } }' }, 'mail.db', 'none'],
  ['the folder above a Vite app', { 'app/package.json': '{}', 'app/vite.config.ts': PLAIN }, 'app/../a', 'none'],
]) {
  test(`in ${name}, the refused files are: ${refused}`, (context) => {
    const file = join(folderWith(context, files), path);
    for (const isBackup of [true, false]) {
      const check = () => requireUnserved(file, '--file', { isBackup });
      if (refused === 'all' || (refused === 'exports' && !isBackup)) assert.throws(check, SERVED);
      else check();
    }
  });
}

test('a symbolic link into a served folder is refused', (context) => {
  const link = join(folderWith(context, {}), 'backups');
  symlinkSync(join(folderWith(context, { ...VITE_APP, 'data/keep': '' }), 'data'), link);
  assert.throws(() => requireUnserved(join(link, 'mail.db'), '--file'), SERVED);
});

test('a backup, an export and an attachment are refused before anything is written or closed', (context) => {
  const cwd = folderWith(context, { ...VITE_APP, 'users.csv': 'ada@example.org\n' });
  for (const line of ['backup --close --file mail.db', 'suppressions --file users.csv --output found.csv']) {
    // The refusal comes before the first request.
    const words = [...line.split(' '), '--url', 'http://127.0.0.1:31499', '--token', 'unused'];
    const { status, stderr } = spawnSync(pinnedNode, [sealpostCommand, ...words], { cwd, encoding: 'utf8' });
    assert.match(stderr, SERVED);
    assert.equal(status, 2);
  }
  assert.throws(() => new Machine(async () => 0).save(join(cwd, 'invoice.pdf'), Buffer.of(1)), SERVED);
  assert.deepEqual(readdirSync(cwd), ['package.json', 'users.csv', 'vite.config.ts']);
});
