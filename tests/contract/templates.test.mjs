// The language of templates and families, held against the corpus in `templates/`; and a new version of the Worker, which
// writes other mails than the one before: the same program with the project of the corpus.
//
// The corpus: `families.toml` and templates as they stand in the repository's own, and two files of data.
//   cases.json     [{ template, data, subject, html, text }]; `cause` where the data make no mail, which is refused then
//   mistakes.json  correct files; the same as other editors save them; and [file, text, the text that replaces it, how the
//                  build's message begins]
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { compileProject } from '../../npm/lib/project.mjs';
import { client } from '../client/hand.mjs';
import { ODD_VALUES, UNUSABLE } from '../client/odd-values.mjs';
import { invitation } from '../e2e/checks.mjs';
import { until } from '../e2e/harness.mjs';
import { arrived, call, letter, record, settled } from './calls.mjs';
import { CORPUS, buildOther } from './builds.mjs';
import { isObject, stack } from './stack.mjs';
import { restart } from './steps.mjs';

const corpus = (file) => JSON.parse(readFileSync(join(CORPUS, file), 'utf8'));

if (!isObject) test('the compiler names file, line and rule of a mistake', () => {
  const { files, saved, mistakes } = corpus('mistakes.json');
  const home = mkdtempSync(join(tmpdir(), 'sealpost-mistakes-'));
  /** What the compiler says where one file has a mistake; undefined where all is right. */
  const said = ([file, right, wrong], number) => {
    const folder = join(home, String(number));
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), name === file ? text.replace(right, () => wrong) : text);
    }
    try {
      compileProject(folder);
    } catch (error) {
      return error.message;
    }
  };
  try {
    assert.equal(said([], 'right'), undefined);
    for (const [number, as] of saved.entries()) assert.equal(said(as, `saved-${number}`), undefined);
    const expected = mistakes.map(([file, , , words]) => `${file}: ${words}`);
    assert.deepEqual(mistakes.map(said).map((message, number) => message?.slice(0, expected[number].length)), expected);
  } finally {
    rmSync(home, { recursive: true });
  }
});

if (!isObject) test("the manual's whole example gives the text that it shows", (context) => {
  const [example] = readFileSync(join(import.meta.dirname, '../../docs/templates.md'), 'utf8').split('## What the build checks');
  const home = mkdtempSync(join(tmpdir(), 'sealpost-example-'));
  context.after(() => rmSync(home, { recursive: true }));
  for (const [, name, text] of example.matchAll(/`([\w/.]+)`:\n\n```(?:toml|jinja|json)\n(.*?)```/gs)) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), text);
  }
  assert.equal(compileProject(home).previews[0].text, example.match(/```text\n(.*?)\n```/s)[1]);
});

describe('a new version of the Worker', () => {
  const { vars, build } = stack.profile;
  let lost;
  before(async () => {
    const other = await buildOther();
    // The answer to a mail of the version before is lost.
    await stack.provider.faults([{ kind: 'accept_then_drop', match: { to: 'redeploy-before' } }]);
    [lost] = await record([invitation('redeploy-before')]);
    await until(async () => (await stack.intent(lost)).status === 'retry', { what: 'the answer is lost' });
    await restart({ ...vars, MAIL_FROM: 'Another name <other@sealpost.example>', ENVIRONMENT: 'changed' }, other);
  });
  after(async () => {
    // The usual build does not know the families of the corpus.
    for (const family of ['one', 'choices', 'invoice', 'formats', 'newsletter']) await call('POST /v1/queues/main/purge', { scope: 'dead', family, note: 'test' });
    await restart(vars, build);
  });

  test('writes each mail of the corpus, and none whose data do not fit', async () => {
    const intent = ({ template, data }, number) => ({ family: template, key: { case: number }, to: `templates-${number}@example.org`, data });
    const [cases, wrong] = [false, true].map((isWrong) => corpus('cases.json').filter(({ cause }) => Boolean(cause) === isWrong));
    const ids = await record(cases.map(intent));
    await settled(ids);
    const written = await Promise.all((await arrived(ids)).map(async ([{ id }], number) => {
      const { subject, html, text } = await letter(id);
      const { template, data } = cases[number];
      return { template, data, subject, html, text };
    }));
    assert.deepEqual(written, cases);

    const refused = await Promise.all(wrong.map(async (one, number) => {
      const { status, body } = await stack.intents([intent(one, `wrong-${number}`)]);
      assert.equal(status, 422);
      return { ...one, cause: body.errors[0].code };
    }));
    assert.deepEqual(refused, wrong);
  });

  const sealpost = () => client.createClient({ url: stack.settings.workerUrl, token: stack.secrets.producerToken });
  const one = (name, data) => ({ family: 'one', key: { case: name }, to: 'odd-values@example.org', data });

  test('a value that is not plain JSON stops only the mail whose template needs it', async () => {
    const { id } = await sealpost().send(one('odd', { as: 'member', value: { member: { name: 'Ada', ...ODD_VALUES } } }));
    await settled([id]);
    const [[mail]] = await arrived([id]);
    assert.equal((await letter(mail.id)).text.trim(), 'Ada');

    for (const as of ['value', 'list']) {
      const needed = Object.entries(UNUSABLE).map(([name, value]) => one(name, { as, value }));
      const { errors } = await sealpost().recordIntents(needed).then(assert.fail, (error) => error);
      assert.deepEqual(errors.map(({ path }) => path), needed.map((_, at) => `/intents/${at}/data/value`));
    }
  });

  test('a request with such values repeats a stored one', async () => {
    // It records what the client of each release wrote. Never change it.
    const recorded = JSON.parse(readFileSync(join(import.meta.dirname, 'data-values.json'), 'utf8'));
    for (const [release, texts] of Object.entries(recorded)) {
      // A stored mail may loop over the `{}` of a Set. It is known, although it would be refused today.
      const mail = (row) => one(release, { as: 'list', value: 'set' in texts ? UNUSABLE.set : [], row });
      const written = Object.entries(texts).map(([name, text]) => `"${name}":${text}`);
      const body = JSON.stringify({ intents: [mail('ROW')] }).replace('"ROW"', `{${written}}`);
      const [first] = (await call('POST /v1/intents', body, { as: 'producer' })).body.intents;
      await settled([first.id]);
      const row = Object.fromEntries(Object.keys(texts).map((name) => [name, ODD_VALUES[name]]));
      const again = await sealpost().send(mail(row));
      assert.deepEqual([again.id, again.duplicate], [first.id, true], release);
      await assert.rejects(sealpost().send(mail({ ...row, set: ['a'] })), { status: 409 });
    }
  });

  test('writes one invoice in English, German and Arabic', async () => {
    const { data } = corpus('invoice/sample.json');
    const readers = [{}, { locale: 'de_de', timeZone: 'Europe/Berlin' }, { locale: 'ar-EG', timeZone: 'America/New_York' }, { locale: 'fr', data: { ...data, currency: 'JPY', total: 127990 } }];
    const ids = await record(readers.map((reader, number) => ({ family: 'invoice', key: { case: number }, to: `invoice-${number}@example.org`, data, ...reader })));
    await settled(ids);
    const mails = await Promise.all((await arrived(ids)).map(([{ id }]) => letter(id)));
    // The platform chooses the kind of space, and marks the direction of Arabic numbers.
    const plain = (text) => text.replaceAll(/[\u200e\u200f\u061c]/g, '').replaceAll(/[\u00a0\u202f]/g, ' ');
    assert.deepEqual(mails.map(({ subject, html, text }) => [subject, html.split('\n')[0], plain(text)]), [
      ['Invoice 17', '<html>', '2 items\n\n1,200 × Tea  €1,260.00\n1 × Pot  €19.90\nTotal  €1,279.90\n\nDue on January 8, 2027 (12/24/26, 23:30)'],
      ['Rechnung 17', '<html lang="de-DE" dir="ltr">', '2 Positionen\n\n1.200 × Tea  1.260,00 €\n1 × Pot  19,90 €\nSumme  1.279,90 €\n\nFällig am 8. Januar 2027 (25.12.26, 00:30)'],
      ['فاتورة 17', '<html lang="ar-EG" dir="rtl">', 'بندان\n\n١٬٢٠٠ × Tea  ١٬٢٦٠٫٠٠ €\n١ × Pot  ١٩٫٩٠ €\nالمجموع  ١٬٢٧٩٫٩٠ €\n\nتاريخ الاستحقاق ٨ يناير ٢٠٢٧ (٢٤/١٢/٢٠٢٦, ١٨:٣٠)'],
      ['Invoice 17', '<html>', '2 items\n\n1,200 × Tea  ¥126,000\n1 × Pot  ¥1,990\nTotal  ¥127,990\n\nDue on January 8, 2027 (12/24/26, 23:30)'],
    ]);

    const wrong = [{ data: { ...data, dueOn: '8.1.2027' } }, { data: { ...data, total: '1.279,90' } }, { data: { ...data, currency: '€' } }];
    const { body } = await stack.intents(wrong.map((change, number) => ({ family: 'invoice', key: { case: `wrong-${number}` }, to: 'invoice@example.org', data, ...change })));
    assert.deepEqual(body.errors.map(({ path }) => path), ['/intents/0/data/dueOn', '/intents/1/data/total', '/intents/2/data/currency']);
  });

  test('writes amounts and times as the preview does, also in a language that workerd lacks', async () => {
    const data = { at: '2027-01-08T09:30:00Z', items: [{ count: 1, cents: 499000 }, { count: 1, cents: 50 }] };
    const intent = (locale, number) => ({ family: 'formats', key: { case: number }, to: `formats-${number}@example.org`, locale, data });
    const ids = await record(['en', 'kk', 'nn', 'zh-TW'].map(intent));
    await settled(ids);
    const mails = await Promise.all((await arrived(ids)).map(([{ id }]) => letter(id)));
    const english = 'January 8, 2027 at 9:30 AM UTC: HUF 4,990; HUF 0.50; ';
    assert.deepEqual(mails.map(({ subject, text }) => [subject, text.replaceAll(/\s/g, ' ')]), [
      ['en', english],
      ['Kazakh', english],
      ['Nynorsk', '8. januar 2027 kl. 09:30 UTC: 4 990 HUF; 0,50 HUF; '],
      ['Traditional', '2027年1月8日 上午9:30 [UTC]: HUF 4,990; HUF 0.50; '],
    ]);

    const { body } = await stack.intents([{ ...intent('en', 'wrong'), data: { ...data, items: [{ count: 2, cents: 'many' }] } }]);
    assert.deepEqual(body.errors.map(({ path }) => path), ['/intents/0/data/items/0/cents']);
  });

  test("the unsubscribe page speaks the mail's language, or else the browser's", async () => {
    const link = async (more) => {
      const id = (await record([{ family: 'newsletter', key: { case: JSON.stringify(more) }, to: 'newsletter@example.org', content: { subject: 'News', text: 'Stop: {{{UNSUBSCRIBE_URL}}}' }, ...more }]))[0];
      await settled([id]);
      const [[{ id: messageId, headers }]] = await arrived([id]);
      const { text } = await letter(messageId);
      assert.equal(`<${text.replace('Stop: ', '')}>`, headers['List-Unsubscribe']);
      return text.replace('Stop: ', '');
    };
    const page = async (url, language) => (await (await fetch(url, { headers: { 'accept-language': language } })).text()).match(/<html (.*?)>.*<p>(.*?)<\/p>/s).slice(1);
    const german = ['lang="de-AT" dir="ltr"', 'Sie erhalten keine &lt;Neuigkeiten&gt; mehr von Tea &amp; Co.'];
    assert.deepEqual(await page(await link({ locale: 'de-AT' }), 'en'), german);
    const plain = await link({});
    assert.deepEqual(await page(plain, 'fr, de-AT;q=0.8'), german);
    assert.deepEqual(await page(plain, 'fr'), ['lang="en" dir="ltr"', 'You will get no more emails of the kind “Tea news” from Tea &amp; Co. Other emails will still reach you.']);
  });

  test('sends what may have been accepted again as it was, and new mails as it writes them', async () => {
    const ids = [lost, ...(await record([invitation('redeploy-later')]))];
    assert.equal((await call('POST /v1/queues/main/try-now', { ids: [lost] })).body.woken, 1);
    await settled(ids, { ticks: true });
    const [first, ...more] = (await stack.accepted()).filter(({ to }) => String(to).includes('redeploy-before'));
    assert.deepEqual([(await stack.intent(lost)).providerMessageId, more], [first.id, []]);
    const requests = (await stack.requests()).filter(({ idempotencyKey }) => idempotencyKey === first.idempotencyKey);
    assert.ok(requests.some(({ outcome }) => outcome === 'replayed'));
    assert.deepEqual([...new Set(requests.map(({ bodySha256 }) => bodySha256))], [first.bodySha256]);
    const isNew = await Promise.all(ids.map(async (id) => {
      const { html, from } = await letter((await stack.intent(id)).providerMessageId);
      return [html.includes('<i>Ada would like you to join.</i>'), from.includes('other@sealpost.example')];
    }));
    assert.deepEqual(isNew, [[false, false], [true, true]]);
  });
});
