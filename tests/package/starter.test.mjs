// Tests the starter project that `sealpost init` generates: its mail templates, the validation of their sample data by
// `sealpost build`, and its .gitignore.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pinnedNode } from '../../npm/lib/paths.mjs';
import { mustRun, run } from '../../scripts/lib/programs.mjs';
import { command, env, folder } from './installed.mjs';

/** A script that sends the sample of each family in both languages, as an app would, and prints them. */
const APP = `import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createTestClient } from 'sealpost/testing';
const sealpost = await createTestClient({ vars: { COMPANY_NAME: 'Tea & Co' } });
for (const [family, key] of Object.entries({ welcome: 'userId', sign_in_code: 'attemptId', password_reset: 'resetId', receipt: 'orderId' })) {
  const sample = JSON.parse(readFileSync('templates/' + family + '/sample.json', 'utf8'));
  for (const locale of [undefined, 'de-DE']) await sealpost.recordIntents([{ family, key: { [key]: locale ?? 1 }, to: 'ada@example.com', locale, ...sample }]);
  // No code or link goes out after the time that its mail names.
  const { createdAt, notAfter } = await sealpost.intent(sealpost.mails.at(-1).id);
  assert.equal(notAfter ? (Date.parse(notAfter) - Date.parse(createdAt)) / 60_000 : undefined, sample.data.validMinutes, family);
}
console.log(JSON.stringify(sealpost.mails));

// The test client stops an eleventh code until its clock has moved.
const code = (attemptId) => ({ family: 'sign_in_code', key: { attemptId }, to: 'bo@example.com', data: { validMinutes: 10 }, secret: { code: '482913' } });
assert.equal((await sealpost.recordIntents([...'abcdefghijk'].map(code)))[10].cause, 'recipient_limit');
await sealpost.advance(3_600_000);
assert.equal((await sealpost.recordIntents([code('later')]))[0].cause, undefined);

// A revision needs a code of its own, or one to repeat: from the same request, or from an earlier email to its person.
const again = (attemptId, revision, more) => ({ ...code(attemptId), secret: undefined, revision, ...more });
assert.equal((await sealpost.recordIntents([again('both', 1), code('both')]))[0].secret, 'reused');
assert.equal((await sealpost.recordIntents([again('both', 2)]))[0].secret, 'reused');
for (const intent of [again('none', 1), again('both', 3, { to: 'cy@example.com' })])
  await assert.rejects(sealpost.recordIntents([intent]), ({ errors }) => errors[0].path.startsWith('/intents/0/secret') && errors[0].detail.includes('no earlier email'));

// A stranger may sign up with somebody else's address, and type a link as the name.
for (const locale of ['en', 'de']) {
  await sealpost.send({ family: 'welcome', key: { userId: 'spam-' + locale }, to: 'di@example.com', locale, data: { name: 'Win at spam.example', startUrl: 'https://example.com/start' } });
  const { subject, html, text } = sealpost.mails.at(-1);
  assert.deepEqual([subject.endsWith('Tea & Co'), (subject + html + text).includes('spam.example')], [true, false]);
}

// The receipt takes only whole minor units. It shows the day of the payment, so it needs its zone, and the welcome does not.
const { data: paid } = JSON.parse(readFileSync('templates/receipt/sample.json', 'utf8'));
const receipt = (data, more) => sealpost.send({ family: 'receipt', key: { orderId: 'amounts' }, to: 'ed@example.com', data: { ...paid, ...data }, ...more });
const refusal = (sent) => sent.then(assert.fail, ({ errors }) => errors.map(({ path, detail }) => path + ' ' + detail).join());
for (const amount of ['199.00', 19.99, '199,00']) {
  const places = { total: { total: amount }, tax: { tax: amount }, 'items/0/amount': { items: [{ ...paid.items[0], amount }] } };
  for (const [path, data] of Object.entries(places)) assert.match(await refusal(receipt(data)), new RegExp('/data/' + path + ' Send a whole number .* cents'));
}
const browser = { locale: 'de-DE,de;q=0.9', timeZone: 'Etc/Unknown' };
assert.match(await refusal(receipt({}, browser)), /timeZone Send the IANA name/);
await receipt({ total: 19.99 * 100, tax: '0.00' }, { revision: 1 });
assert.ok(sealpost.mails.at(-1).text.includes('\\nTotal: €19.99\\nTax included: €0.00\\n'));
await receipt({ total: '19900', tax: -500 }, { revision: 2 });
assert.ok(sealpost.mails.at(-1).text.includes('\\nTotal: €199.00\\nTax included: -€5.00\\n'));
await sealpost.send({ family: 'welcome', key: { userId: 'browser' }, to: 'ed@example.com', data: { name: 'Ed', startUrl: 'https://example.com/start' }, ...browser });
assert.equal(sealpost.mails.at(-1).subject, 'Welcome to Tea & Co, Ed');

// The app's own content needs no new family, and leaving the mailing stops no other mail.
const own = (family, reference, more) => sealpost.send({ family, key: { reference }, to: 'cy@example.com', content: { subject: reference, text: 'Hello' }, ...more });
const countBefore = sealpost.mails.length;
await own('mailing', 'news-1', { content: { subject: 'news-1', text: 'Leave: {{{UNSUBSCRIBE_URL}}}' } });
await sealpost.fetch(sealpost.mails.at(-1).links[0], { method: 'POST', body: new URLSearchParams('List-Unsubscribe=One-Click') });
await own('mailing', 'news-2');
await own('notice', 'invoice-1', { attachments: [{ filename: 'invoice.pdf', content: btoa('%PDF-1.4') }] });
const notAfter = '2099-01-01T00:00:00.000Z';
const { id } = await own('account', 'confirm-1', { notAfter });
assert.equal(Date.parse((await sealpost.intent(id)).notAfter), Date.parse(notAfter));
assert.deepEqual(sealpost.mails.slice(countBefore).map(({ subject }) => subject), ['news-1', 'invoice-1', 'confirm-1']);`;

/** Both the HTML and the text of a mail must contain its `expectedTexts`. */
const MAILS = [
  { subject: 'Welcome to Tea & Co, Ada', links: ['https://example.com/start'], expectedTexts: ['Get started'] },
  { subject: 'Willkommen bei Tea & Co, Ada', links: ['https://example.com/start'], expectedTexts: ['Jetzt loslegen'] },
  { subject: 'Your sign-in code for Tea & Co', links: [], expectedTexts: ['482913', '10 minutes'] },
  { subject: 'Ihr Anmeldecode für Tea & Co', links: [], expectedTexts: ['482913', '10 Minuten'] },
  {
    subject: 'Reset your password for Tea & Co',
    links: ['https://example.com/reset?token=sample'],
    expectedTexts: ['30 minutes'],
  },
  {
    subject: 'Ihr Passwort bei Tea & Co zurücksetzen',
    links: ['https://example.com/reset?token=sample'],
    expectedTexts: ['30 Minuten'],
  },
  {
    subject: 'Your receipt 2027-0042 from Tea & Co',
    links: ['https://example.com/orders/2027-0042'],
    expectedTexts: ['January 8, 2027', 'Extra seat', '€177.00', '€1,414.00'],
  },
  {
    subject: 'Ihr Beleg 2027-0042 von Tea & Co',
    links: ['https://example.com/orders/2027-0042'],
    expectedTexts: ['8. Januar 2027', 'Gesamt', '177,00\u00a0€', '1.414,00\u00a0€'],
  },
];

test("a new project's mails go out in English and German with its logo, and a sample that does not fit fails the build", async () => {
  const cwd = mkdtempSync(join(folder, 'starter-'));
  const edit = (path, text, replacement) =>
    writeFileSync(join(cwd, path), readFileSync(join(cwd, path), 'utf8').replace(text, replacement));
  await mustRun('sealpost init', command, ['init'], { cwd, env });
  const built = await mustRun('sealpost build', command, ['build'], { cwd, env });
  assert.match(built.stdout, /^build +7 families.*samples: 8\n$/);

  edit('templates/brand.html', 'logo = ""', 'logo = "https://example.com/logo.png"');
  writeFileSync(join(cwd, 'app.js'), APP);
  const mails = JSON.parse((await mustRun('the app', pinnedNode, ['app.js'], { cwd })).stdout);
  assert.equal(mails.length, MAILS.length);
  for (const [index, { subject, links, expectedTexts }] of MAILS.entries()) {
    const { html, text, ...mail } = mails[index];
    assert.deepEqual([mail.subject, mail.links], [subject, links]);
    for (const expected of expectedTexts)
      assert.ok(html.includes(expected) && text.includes(expected), `${subject}: ${expected}`);
    assert.match(html, new RegExp(`^<!DOCTYPE html>\n<html lang="${index % 2 ? 'de' : 'en'}`));
    assert.match(html, /<img src="[^"]+logo\.png" alt="Tea &amp; Co"/);
  }

  edit('templates/receipt/sample.json', '"total"', '"sum"');
  const refused = await run(command, ['build'], { cwd, env });
  assert.deepEqual([refused.code, /templates\/receipt\/.*total/s.test(refused.stderr)], [1, true], refused.stderr);
});

test('init keeps backups and secrets out of git, and says what a jurisdiction does not cover', async () => {
  const cwd = mkdtempSync(join(folder, 'starter-'));
  // An existing .gitignore with CRLF, no final line end, and a rule that covers only top-level backups.
  writeFileSync(join(cwd, '.gitignore'), 'node_modules/\r\n/*.db');
  const { stdout } = await mustRun('sealpost init', command, ['init', '--jurisdiction', 'eu'], { cwd, env });
  assert.match(stdout, /eu holds for the bucket.*does not cover.*Turso.*provider.*Worker.*queues/s);
  assert.match(readFileSync(join(cwd, 'wrangler.toml'), 'utf8'), /^jurisdiction = "eu"$/m);
  await mustRun('git init', 'git', ['init'], { cwd });
  const privateFiles = [
    'mail.db',
    'backups/mail.db',
    'mail.db-wal',
    '.env',
    '.env.staging',
    '.dev.vars',
    '.sealpost/deployed.json',
  ];
  // The command prints only the ignored paths, which must not include wrangler.toml.
  const ignored = await mustRun('git check-ignore', 'git', ['check-ignore', 'wrangler.toml', ...privateFiles], { cwd });
  assert.deepEqual(ignored.stdout.trim().split('\n'), privateFiles);
});
