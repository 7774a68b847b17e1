// What the scripts make of the files that people edit.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkTimeZones } from '../../npm/lib/project.mjs';

test('a misspelt time zone is named with its family', () => {
  checkTimeZones([{ name: 'a', time_zone: 'Europe/Kyiv' }]);
  assert.throws(() => checkTimeZones([{ name: 'a', time_zone: 'Europe/Berln' }]), /^Error: families.toml: family "a": there is no time zone "Europe\/Berln"/);
});
