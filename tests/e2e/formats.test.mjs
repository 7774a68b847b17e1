// Tests how templates format amounts, times and plurals. The build renders previews in Node, whose locale data differs
// from workerd's, so one test also compares the previews with `Intl` in workerd.
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../../npm/lib/paths.mjs';
import { compileProject } from '../../npm/lib/project.mjs';
import { convertV4MiniflareOptions, Miniflare } from './miniflare.ts';

const SAMPLE_TIME = '2027-01-08T09:30:00Z';

/** Compiles a project with one template made of `files`. `rules` is appended to its entry in families.toml. */
function build(files, rules = '') {
  const home = mkdtempSync(join(tmpdir(), 'sealpost-formats-'));
  try {
    mkdirSync(join(home, 'templates/tea'), { recursive: true });
    writeFileSync(join(home, 'families.toml'), `[family.tea]\nkey = ["id"]\ntemplate = "tea"\n${rules}`);
    const templateFiles = {
      'subject.txt': 'Tea',
      'sample.json': JSON.stringify({ data: { at: SAMPLE_TIME, count: 2 } }),
      ...files,
    };
    for (const [name, text] of Object.entries(templateFiles)) writeFileSync(join(home, 'templates/tea', name), text);
    return compileProject(home);
  } finally {
    rmSync(home, { recursive: true });
  }
}

/**
 * Renders each template expression. No-break spaces become plain spaces, because platforms differ in which they use.
 */
function render(expressions, locale = 'en', rules = '') {
  const { previews } = build(
    { 'body.txt': expressions.map((expression) => `{{ ${expression} }}`).join('\n') },
    `locale = "${locale}"\n${rules}`,
  );
  return previews[0].text.replaceAll(/[\u00a0\u202f]/g, ' ').split('\n');
}

function assertRenders(cases, locale, rules) {
  const expressions = Object.keys(cases);
  const rendered = render(expressions, locale, rules).map((text, index) => [expressions[index], text]);
  assert.deepEqual(Object.fromEntries(rendered), cases);
}

/** Runs a function in workerd. */
async function inWorkerd(work, ...values) {
  const script = `export default { fetch: () => Response.json((${work})(...${JSON.stringify(values)})) };`;
  const runtime = new Miniflare(
    convertV4MiniflareOptions({ host: '127.0.0.1', cf: false, modules: true, compatibilityDate: '2026-11-01', script }),
  );
  try {
    return await (await runtime.dispatchFetch('http://127.0.0.1/')).json();
  } finally {
    await runtime.dispose();
  }
}

test('money uses the minor unit of ISO 4217, and by default does not round it away', () => {
  assertRenders({
    '499000|money("HUF", minor=true)': 'HUF 4,990',
    '499050|money("huf", minor=true)': 'HUF 4,990.50',
    '499050|money("HUF", minor=1, minimumFractionDigits=0)': 'HUF 4,990.5',
    '499050|money("HUF", minor=true, maximumFractionDigits=0)': 'HUF 4,991',
    '"4990.50"|money("HUF", minor=false)': 'HUF 4,990.50',
    '499001|money("IDR", minor=true)': 'IDR 4,990.01',
    '499000|money("COP", minor=true)': 'COP 4,990',
    '499000|money("TWD", minor=true)': 'NT$4,990.00',
    '499000|money("ISK", minor=true)': 'ISK 499,000',
    '499000|money("jpy", minor=true)': '¥499,000',
    '499000|money("KWD", minor=true)': 'KWD 499.000',
    '-499001|money("IQD", minor=true)': '-IQD 499.001',
    '499001|money("CLF", minor=true)': 'CLF 49.9001',
    '499000|money("ZZZ", minor=true)': 'ZZZ 4,990.00',
    '"900719925474099301"|money("EUR", minor=true)': '€9,007,199,254,740,993.01',
    '(19.99 * 1.19)|money("EUR")': '€23.79',
  });
});

test('an amount in minor units is whole, or refused with advice', () => {
  assertRenders({
    '(19.99 * 100)|money("USD", minor=true)': '$19.99',
    '(1999 * 0.19)|round|money("USD", minor=true)': '$3.80',
    '"1000.00"|money("JPY", minor=true)': '¥1,000',
    '"0.00"|money("USD", minor=true)': '$0.00',
    '(0 - 0.00000001)|money("USD", minor=true)': '$0.00',
  });
  for (const amount of ['"199.00"', '19.99', '"-1.5"', '1999.01'])
    assert.throws(() => render([`${amount}|money("USD", minor=true)`]), /Send a whole number of the currency's minor/);
});

test('a time says nothing that its value does not, and any birthday prints', () => {
  assertRenders({
    '"2027-01-08T18:30:00-08:00"|date': 'January 8, 2027',
    '"2027-01-08T18:30-08:00"|datetime': 'January 8, 2027 at 6:30 PM',
    '"2027-01-09 00:15:00+0545"|datetime(timeZoneName="short")': 'January 9, 2027 at 12:15 AM GMT+5:45',
    '"2027-01-09T02:30:00Z"|datetime': 'January 9, 2027 at 2:30 AM UTC',
    '"2027-01-09T02:30:00+00:00"|date': 'January 9, 2027 UTC',
    '1799461800|time': '2:30 AM UTC',
    '1799461800000|time("long")': '2:30:00 AM UTC',
    '1799461800|date(year="numeric")': '2027',
    '1799461800|time(timeZone="UTC")': '2:30 AM',
    '"2027-01-08T18:30:00-08:00"|time(timeZone="Europe/Berlin")': '3:30 AM',
    '"2027-03-15T09:00"|time(timeZoneName="short", timeZone="Europe/Berlin")': '9:00 AM',
    '"2027-03-15T09:00"|time("full")': '9:00:00 AM',
    '"2027-03-15"|datetime(timeZoneName="short")': 'March 15, 2027',
    '"1965-03-28"|date': 'March 28, 1965',
    '"1899-12-31T23:30:00-05:00"|date': 'December 31, 1899',
    '(-150336000)|date': 'March 28, 1965 UTC',
    '(-150336000000)|date': 'March 28, 1965 UTC',
  });
  for (const number of [70588800000, -70588800000, 5000000000, 1799461800000000])
    assert.throws(() => render([`(${number})|date`]), /Send this time as text/);
  assert.throws(() => render(['"2027-03-15"|time']), /Send a time of day too/);
});

test('date and time options adjust the default format, or replace it if they list the parts to show', () => {
  // Also test the examples in the manual's table, whose rows hold a filter and its output.
  const manual = readFileSync(join(root, 'docs/templates.md'), 'utf8').matchAll(/^\| `(date[^`]*)` \| `(.*)` \|$/gm);
  assertRenders(
    {
      ...Object.fromEntries([...manual].map(([, filter, text]) => [`at|${filter}`, text])),
      'at|datetime(timeZoneName="short", timeZone="America/New_York", hour12=false)': 'January 8, 2027 at 04:30 EST',
      'at|datetime("short", timeZoneName="short")': '1/8/27, 9:30 AM UTC',
      'at|datetime(weekday="long")': 'Friday',
      'at|datetime(year="numeric")': '2027',
      'at|datetime(hour="2-digit", minute="2-digit")': '09:30 AM',
      'at|date(hour="numeric", minute="2-digit")': '9:30 AM',
      'at|datetime(dateStyle="medium")': 'Jan 8, 2027',
      'at|datetime(timeStyle="medium")': '9:30:00 AM',
      'at|datetime(calendar="gregory", numberingSystem="latn")': 'January 8, 2027 at 9:30 AM',
      'at|time(timeZoneName="short")': '9:30 AM UTC',
      'at|time(second="2-digit")': '9:30:00 AM',
      'at|time(hour="numeric")': '9 AM',
      'at|date(era="short")': 'January 8, 2027 AD',
      'at|date(month="long", year="numeric")': 'January 2027',
    },
    'en',
    'time_zone = "UTC"',
  );
  assertRenders(
    {
      'at|datetime(timeZoneName="short")': '8. Januar 2027 um 09:30 UTC',
      'at|datetime("medium", timeZoneName="short")': '08.01.2027, 09:30 UTC',
    },
    'de',
  );
});

test('the build formats dates and whole amounts as workerd does, and warns of locales that workerd lacks', async () => {
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];
  // Every two-letter language code that Node supports.
  const languages = Intl.DateTimeFormat.supportedLocalesOf(
    letters.flatMap((first) => letters.map((second) => first + second)),
  );
  const scripts = 'az-Cyrl bs-Cyrl kk-Arab kok-Latn pa-Arab pa-PK sd-Deva sr-Latn uz-Arab uz-Cyrl uz-Latn zh-TW';
  const tags = [...new Set([...languages, ...`${scripts} ceb ckb kok yue iw kk-KZ nn-NO`.split(' ')])];
  const currencies = Intl.supportedValuesOf('currency');
  // This function runs in workerd, so it cannot use any outer variable.
  const measure = (tags, currencies, time) => {
    const formatDate = (tag) =>
      new Intl.DateTimeFormat([tag, 'en'], { dateStyle: 'long', timeZone: 'UTC' }).format(new Date(time));
    const fallbackLocale = (tag) => (tag.startsWith('nn') ? 'nb' : 'en');
    // A locale that is listed as supported but has no month names prints January as "M01".
    const isSupported = (tag) =>
      Intl.DateTimeFormat.supportedLocalesOf(tag).length > 0 && !formatDate(tag).includes('M01');
    const formatAmount = (currency) =>
      new Intl.NumberFormat('en', { style: 'currency', currency, currencyDisplay: 'code' }).format(7);
    return {
      dates: tags.map((tag) => ({
        tag: tag.toLowerCase(),
        text: formatDate(isSupported(tag) ? tag : fallbackLocale(tag)),
        isMissing: !isSupported(tag),
      })),
      amounts: currencies.map(formatAmount),
    };
  };
  const { dates, amounts } = await inWorkerd(measure, tags, currencies, SAMPLE_TIME);

  const { previews, warnings } = build({
    'body.txt': '{{ at|date(timeZone="UTC") }}',
    ...Object.fromEntries(tags.map((tag) => [`subject.${tag}.txt`, 'Tea'])),
  });
  const built = dates.map(({ tag }) => ({
    tag,
    text: previews.find(({ lang }) => lang.toLowerCase() === tag).text,
    isMissing: warnings.some((warning) => warning.includes(`no formats for ${tag},`)),
  }));
  assert.deepEqual(built, dates);

  const renderedAmounts = render(currencies.map((currency) => `7|money("${currency}", currencyDisplay="code")`));
  assert.deepEqual(
    renderedAmounts,
    amounts.map((amount) => amount.replace('\u00a0', ' ')),
  );
});

test('a Chinese or Serbian locale selects the template in the script that Intl considers most likely', () => {
  const regions = 'AU BN CA CN DE GB GF HK ID JP MO MY PA PF PH SG SR TH TW US VN'
    .split(' ')
    .map((region) => `zh-${region}`);
  const tags = [...regions, 'sr-BA', 'sr-ME', 'sr-RO', 'sr-RS', 'sr-TR', 'sr-XK'];
  // Each body contains only its script's name, such as "Hant". Each subject file adds a preview for its locale.
  const bodies = ['zh-Hans', 'zh-Hant', 'sr-Latn', 'sr-Cyrl'].map((tag) => [`body.${tag}.txt`, tag.slice(3)]);
  const { previews } = build(
    Object.fromEntries([['body.txt', 'None'], ...bodies, ...tags.map((tag) => [`subject.${tag}.txt`, 'Tea'])]),
  );
  assert.deepEqual(
    tags.map((tag) => [tag, previews.find(({ lang }) => lang === tag).text]),
    tags.map((tag) => [tag, new Intl.Locale(tag).maximize().script]),
  );
});

test('the build warns of missing formats and plural forms, and our own projects cause no warning', () => {
  const plural = '{{ count|plural(one="a", other="b") }}';
  const bodies = { pl: plural, fr: plural, ja: '{{ count|plural(other="b") }}', kk: '{{ at|date }}', is: 'No formats' };
  const files = Object.entries(bodies).flatMap(([tag, body]) => [
    [`body.${tag}.txt`, body],
    [`subject.${tag}.txt`, 'Tea'],
  ]);
  assert.deepEqual(build({ 'body.txt': plural, ...Object.fromEntries(files) }).warnings, [
    'templates/tea/body.kk.txt: Cloudflare Workers have no formats for kk, so times, numbers and amounts are written in English. To avoid that, have the app send them as ready texts, and print those without a filter.',
    `templates/tea/body.pl.txt: line 1: this plural lacks forms that pl needs. Add few="…", many="…".\n    ${plural}`,
  ]);
  assert.match(
    build({ 'body.txt': '{{ count|number }}' }, 'locale = "nn"').warnings[0],
    /^families\.toml: family "tea": .* for nn, .* in Bokmål/,
  );
  for (const project of ['npm/starter', '.']) assert.deepEqual(compileProject(join(root, project)).warnings, []);
});
