// What the scripts make of the files that people edit.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkTimeZones } from '../../npm/lib/project.mjs';
import { localConfig } from '../../npm/lib/wrangler.mjs';

test('a misspelt time zone is named with its family', () => {
  checkTimeZones([{ name: 'a', time_zone: 'Europe/Kyiv' }]);
  assert.throws(() => checkTimeZones([{ name: 'a', time_zone: 'Europe/Berln' }]), /^Error: families.toml: family "a": there is no time zone "Europe\/Berln"/);
});

test('a configuration for local use is made of wrangler.toml as any editor saves it', () => {
  const text = 'name = "a"\nmain="b.js"\n\n[build] # ours\ncommand = "c"\n\n[vars] # theirs\nD = "e"\n';
  const local = 'name = "a"\nmain = "/x/index.js"\n\n[vars] # theirs\nD = "e"\n';
  for (const saved of [text, `\ufeff${text.replaceAll('\n', '\r\n')}`]) assert.equal(localConfig(saved, '/x/index.js').replace(/\n+/g, '\n'), local.replace(/\n+/g, '\n'));
});

test('that configuration names no required secrets, because wrangler would drop all others', () => {
  const text = 'main = "b.js"\n[build]\ncommand = "c"\n[secrets]\nrequired = [\n  "A",\n]\n[vars]\nD = "e"\n';
  assert.equal(localConfig(text, 'b.js'), 'main = "b.js"\n[vars]\nD = "e"\n');
});
