// Tests the edits of wrangler.toml, which the program for Node.js makes in Wasm.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { program } from '../../npm/lib/parser.mjs';
import { localConfig, prepareLocalConfig } from '../../npm/lib/wrangler.mjs';

test('the local configuration builds nothing', (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-files-'));
  context.after(() => rmSync(folder, { recursive: true }));
  const text = prepareLocalConfig(folder);
  assert.match(text, /^main = ".*\/worker\.mjs"$/m);
  assert.doesNotMatch(text, /\[build\]|scripts\/build\.mjs/);
  assert.match(text, /^\[triggers\]$/m);
});

test('a configuration for local use is made of wrangler.toml as any editor saves it', () => {
  const text = 'name = "a"\nmain = "b.js"\n\n[build] # ours\ncommand = "c"\n\n[vars] # theirs\nD = "e"\n';
  const local = 'name = "a"\nmain = "/x/index.js"\n\n[vars] # theirs\nD = "e"\n';
  for (const save of [(toml) => toml, (toml) => `\ufeff${toml.replaceAll('\n', '\r\n')}`])
    assert.equal(localConfig(save(text), '/x/index.js'), save(local));
});

test('that configuration names no required secrets, because wrangler would drop all others', () => {
  const text = 'main = "b.js"\n[build]\ncommand = "c"\n[secrets]\nrequired = [\n  "A",\n]\n[vars]\nD = "e"\n';
  assert.equal(localConfig(text, 'b.js'), 'main = "b.js"\n[vars]\nD = "e"\n');
});

test('an edit of wrangler.toml changes one value in any form of TOML, and keeps all else', () => {
  const { tomlSet, tomlComment } = program();
  const text = `\ufeffa = { b = 1 }\r\nlong = """\r\nold"""\r\n[[q]]\r\nn = 1\r\n[[q]]\r\n# above\r\n"n"=2 # beside\r\n`;
  for (const [path, comment, before, after] of [
    ['a.b', undefined, 'b = 1', 'b = 5'],
    ['long', undefined, '"""\r\nold"""', '5'],
    ['q.1.n', undefined, '=2', '=5'],
    ['q.1.n', '# ours', '=2 # beside', '=5 # ours'],
    ['q.1.n', '', '=2 # beside', '=5'],
    ['q.0.new', '# ours', 'n = 1', 'n = 1\r\nnew = 5 # ours'],
  ])
    assert.equal(tomlSet(text, path.split('.'), '5', comment), text.replace(before, after));
  assert.deepEqual(
    [tomlSet(text, ['a', 'b'], '5', '# ours'), tomlSet(text, ['none', 'b'], '5')],
    [undefined, undefined],
  );
  assert.deepEqual([tomlComment(text, ['q', '1', 'n']), tomlComment(text, ['q', '2', 'n'])], ['# beside', '']);
});
