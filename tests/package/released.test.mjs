// The projects that `init` wrote in 0.3.0 to 0.5.0, with today's package. deploy-more.test.mjs and tokens.test.mjs deploy them.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { mustRun } from '../../npm/lib/run.mjs';
import { command, env, folder } from './installed.mjs';

/** Sends each family's sample in both languages, as an app would, and prints the mails. */
const APP = `import { readFileSync } from 'node:fs';
import { createTestClient } from 'sealpost/testing';
const sealpost = await createTestClient({ vars: { COMPANY_NAME: 'Acme' } });
for (const [family, key] of Object.entries({ welcome: 'userId', sign_in_code: 'attemptId', password_reset: 'resetId', receipt: 'orderId' })) {
  const sample = JSON.parse(readFileSync('templates/' + family + '/sample.json', 'utf8'));
  for (const locale of ['en', 'de']) await sealpost.recordIntents([{ family, key: { [key]: locale }, to: 'ada@example.com', locale, ...sample }]);
}
console.log(JSON.stringify(sealpost.mails));`;

/** The subject of each mail, and what both its parts say. */
const MAILS = [
  ['Welcome to Acme, Ada', 'Get started', 'example.com/start'],
  ['Willkommen bei Acme, Ada', 'Jetzt loslegen', 'example.com/start'],
  ['Your sign-in code for Acme', '482913', '10 minutes'],
  ['Ihr Anmeldecode für Acme', '482913', '10 Minuten'],
  ['Reset your password for Acme', 'reset?token=sample', '30 minutes'],
  ['Ihr Passwort bei Acme zurücksetzen', 'reset?token=sample', '30 Minuten'],
  ['Your receipt 2027-0042 from Acme', 'January 8, 2027', 'Extra seat', '€1,414.00'],
  ['Ihr Beleg 2027-0042 von Acme', '8. Januar 2027', 'Gesamt', '1.414,00\u00a0€'],
];

for (const commit of ['1770e08', '12fdd94', 'f319be2']) {
  test(`the project that ${commit} wrote builds without a warning, and its mails say what they said`, async () => {
    const cwd = mkdtempSync(join(folder, 'released-'));
    cpSync(join(import.meta.dirname, `released-${commit}`), cwd, { recursive: true });
    assert.match(
      (await mustRun('sealpost build', command, ['build'], { cwd, env })).stdout,
      /^build +5 families.*samples: 8\n$/,
    );

    writeFileSync(join(cwd, 'app.js'), APP);
    const mails = JSON.parse((await mustRun('the app', pinnedNode, ['app.js'], { cwd })).stdout);
    const found = mails.map(({ subject, html, text }, place) => [
      subject,
      ...MAILS[place].slice(1).filter((word) => html.includes(word) && text.includes(word)),
    ]);
    assert.deepEqual(found, MAILS);
  });
}
