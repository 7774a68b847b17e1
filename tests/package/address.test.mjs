// Compares the client's `isEmailAddress` with the Worker's own code, which `sealpost/testing` runs. The function uses
// its runtime's `URL`, so it is run both in Node.js and in workerd.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { domainToASCII, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { wranglerToml } from '../../npm/init/template.ts';
import { convertV4MiniflareOptions, Miniflare } from '../e2e/miniflare.ts';
import { folder } from './installed.mjs';

const SEED = 20_270_104;
const RANDOM_TEXTS = 5_000;
/** Few enough for a refusal to list the faults of all. */
const INTENTS_AT_ONCE = 5;

const { bareAddress, isEmailAddress } = await import(
  pathToFileURL(createRequire(join(folder, 'package.json')).resolve('sealpost'))
);
const project = mkdtempSync(join(folder, 'addresses-'));
cpSync(join(folder, 'node_modules', 'sealpost', 'dist', 'starter'), project, { recursive: true });
writeFileSync(join(project, 'wrangler.toml'), wranglerToml({}));
// A family with an unsubscribe link refuses a list of recipients.
appendFileSync(join(project, 'families.toml'), '\n[family.single]\nkey = ["id"]\nunsubscribe = true\n');

const contents = `import { isEmailAddress } from 'sealpost';
export default { fetch: async (request) => Response.json((await request.json()).map(isEmailAddress)) };`;
const bundle = await build({ stdin: { contents, resolveDir: folder }, bundle: true, format: 'esm', write: false });
const script = bundle.outputFiles[0].text;
const workerd = new Miniflare(
  convertV4MiniflareOptions({ host: '127.0.0.1', cf: false, modules: true, script, compatibilityDate: '2025-01-01' }),
);
after(() => workerd.dispose());

/** The intents lack their content, so nothing is stored, and the refusal lists every fault. */
const JUDGE = `import assert from 'node:assert/strict';
import { json } from 'node:stream/consumers';
import { createTestClient } from 'sealpost/testing';
const [texts, sealpost, verdicts] = [await json(process.stdin), await createTestClient({ project: '.' }), []];
for (let from = 0; from < texts.length; from += ${INTENTS_AT_ONCE}) {
  const intents = texts.slice(from, from + ${INTENTS_AT_ONCE}).map((to, id) => ({ family: 'single', key: { id }, to }));
  const { errors } = await sealpost.recordIntents(intents).catch((error) => error);
  const hasFault = (at, field) => errors.some(({ path }) => path.startsWith('/intents/' + at + '/' + field));
  assert.ok(hasFault(intents.length - 1, 'content'), JSON.stringify(errors));
  verdicts.push(...intents.map((_, at) => !hasFault(at, 'to')));
}
console.log(JSON.stringify(verdicts));`;

/** A process takes only one project, and this one is shared with other tests. */
async function verdictsOfSealpost(texts) {
  const judging = promisify(execFile)(process.execPath, ['--input-type=module', '--eval', JUDGE], { cwd: project });
  judging.child.stdin.end(JSON.stringify(texts));
  return JSON.parse((await judging).stdout.trim().split('\n').at(-1));
}

/** `URL` checks less of such a domain than Sealpost does, as the client's manual says. */
const hasInternationalDomain = (text) => /[@＠][^@＠<>() ]*(xn--|\P{ASCII})/iu.test(text);

/** Asserts that all three agree, except where the client `mayAccept` more. Returns the texts that Sealpost accepts. */
async function acceptedAmong(texts, mayAccept = () => false) {
  const response = await workerd.dispatchFetch('http://localhost/', { method: 'POST', body: JSON.stringify(texts) });
  const inWorkerd = await response.json();
  const verdicts = await verdictsOfSealpost(texts);
  const differences = [];
  for (const [at, text] of texts.entries()) {
    const [expected, inNode] = [verdicts[at], isEmailAddress(text)];
    if (!expected && mayAccept(text)) continue;
    if (inNode !== expected || inWorkerd[at] !== expected)
      differences.push(`${JSON.stringify(text)}: Sealpost ${expected}, Node.js ${inNode}, workerd ${inWorkerd[at]}`);
  }
  assert.deepEqual(differences, []);
  return texts.filter((_, at) => verdicts[at]);
}

const SCOTLAND = '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}';
const ofLength = (bytes) => `${'a'.repeat(64)}@${'b'.repeat(63)}.${'c'.repeat(63)}.${'d'.repeat(bytes - 196)}.de`;

test('real and odd addresses that Sealpost accepts', async () => {
  const texts = [
    ...['ann@example.com', 'Ann.Lee+shop@Mail.Example.CO.UK', "o'brien@example.ie", "!#$%&'*+-/=?^_`{|}~@a.b"],
    ...['a@1.example', 'a@r3---x.example', 'a@b.0x7f', 'a@163.com', '  ann@example.com ', '<ann@example.com>'],
    ...['Ann Lee <ann@example.com>', 'Lee, Ann < ann@example.com >', '"Ann \\"A\\" (HR)" <ann@example.com>'],
    ...['a@bücher.example', 'a@BÜCHER。example', 'a@xn--bcher-kva.example', 'a@straße.de', 'ａｎｎ＠example．com'],
    ...['a@пример.рф', 'a@例え.jp', 'a@مثال.إختبار', 'a@שלום.co.il', 'a@उदाहरण.भारत', 'a@ตัวอย่าง.ไทย', 'a@i❤.ws'],
    ...['علی\u200cرضا <a@b.c>', 'កា\u200bរ <a@b.c>', `"@${SCOTLAND}" <a@b.c>`],
    ...['ann@example.com\n', '\tann@example.com', 'ann@example.com\u00a0', '\u200bann@example.com', 'a@b.c;'],
    ...['Ann (HR) <a@b.c>', 'a@b.c (Ann)', 'a@b.c <a@b.c>', 'A\u202eB <a@b.c>', 'Ann\r\n <a@b.c>', '\ud83d <a@b.c>'],
    ...[
      ofLength(254),
      `${'a'.repeat(2_000)} <a@b.c>`,
      `"@${'a'.repeat(255)}" <a@b.c>`,
      `"@${'ก'.repeat(159)}" <a@b.c>`,
    ],
  ];
  assert.deepEqual(await acceptedAmong(texts), texts);
});

test('real and odd mistakes that Sealpost refuses', async () => {
  const texts = [
    ...['', ' ', 'ann', 'ann@', '@example.com', 'ann@@example.com', 'ann@example', 'ann@example,com', 'mailto:a@b.c'],
    ...['ann.@example.com', '.ann@example.com', 'a..b@example.com', 'änn@example.com', '"a b"@example.com'],
    ...['ann @example.com', 'ann@exam\nple.com', 'a@b.c\nBcc: d@e.f', 'a@b.c\nD <d@e.f>', 'A <a>, D <d@e.f>'],
    ...['a@b.c.', 'a@b..c', 'a@-b.c', 'a@b-.c', 'a@ü-.c', 'a@b_c.d', 'a@127.0.0.1', 'a@[127.0.0.1]', 'a@b.c:25'],
    ...['a@ü.c/d', 'a@ü%41.c', 'a@exam\u00adple.com', 'a@xn--zzzzzzzz99.c', 'a@xn--a.c', 'a@xn--.c', 'a@1.שלום.il'],
    ...[
      'a@b.c, d@e.f',
      'a@b.c;d@e.f',
      'a@b.c, a@b.c',
      '(A) <a@b.c> D <d@e.f>',
      'Ann <a@b.c',
      'Ann <a@b.c> x',
      'Ann a@b.c',
    ],
    ...[ofLength(255), `${'a'.repeat(65)}@b.c`, `a@${'b'.repeat(64)}.c`, `a@${'ü'.repeat(60)}.c`],
    ...[`"@${'a'.repeat(256)}" <a@b.c>`, `"@${'ก'.repeat(160)}" <a@b.c>`, `${'a'.repeat(253)}${SCOTLAND} <a@b.c>`],
  ];
  const passUrl = ['a@ü-.c', 'a@xn--zzzzzzzz99.c', 'a@xn--a.c', 'a@1.שלום.il'];
  assert.deepEqual(await acceptedAmong(texts, (text) => passUrl.includes(text)), []);
});

test('the bare address of each way to write one is the same, and Sealpost accepts it', async () => {
  const texts = [
    ...[' Ann@Example.COM\n', 'Ann <ann@example.com>', '"bob@example.org" < ann@example.com >', 'ann@example.com;'],
    ...['ann@example.com (Ann)', 'Ann (HR) <ann@example.com>', 'ａｎｎ＠example．com', '\u200bann@example.com'],
  ];
  assert.deepEqual(texts.map(bareAddress), Array(texts.length).fill('ann@example.com'));
  const others = ['A.b+c@Bücher.example', 'a@b.c, d@e.f', 'Ann', null].map(bareAddress);
  assert.deepEqual(others, ['a.b+c@xn--bcher-kva.example', undefined, undefined, undefined]);
  assert.deepEqual(await acceptedAmong([others[0]]), [others[0]]);
});

test('a missing field of a form, a file and a list are no addresses', () => {
  assert.deepEqual([null, undefined, new Blob(['a@b.c']), ['a@b.c']].filter(isEmailAddress), []);
});

test(`random texts get the Worker's verdict (seed ${SEED})`, async () => {
  let state = SEED;
  const below = (limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
  const pick = (items) => items[below(items.length)];
  const odd = [
    ...' .-_+@<>"\\,;:()[]%/#?=\t\n\u007f\u0085\u00a0\u2028\u3000',
    ...'\u00ad\u034f\u061c\u180e\u200b\u200c\u200d\u200e\u202e\u2060\ufe0f\ufeff\u0301\u{e0067}\u{e007f}',
    ...'＠．＜＿ａ１。－ßςİǆ™½⒈℀≠❤😀🏴٣۳אمกᠠ1',
    'xn--',
  ];
  const alphabets = ['abcXYZ019-', 'abcxyz', 'aüéñ-1', 'прим', '例え中', 'שלום1', 'مثال٣', 'उदाहर', 'ตัวอ'];
  const word = (alphabet) => Array.from({ length: 1 + below(5) }, () => pick([...alphabet])).join('');
  const label = () => {
    const text = word(below(2) ? alphabets[1] : pick(alphabets));
    return (below(5) === 0 && domainToASCII(`${text}.a`).slice(0, -2)) || text;
  };
  const texts = Array.from({ length: RANDOM_TEXTS }, () => {
    const email = `${word('abc.+_1')}@${Array.from({ length: 2 + below(2) }, label).join('.')}`;
    const name = below(4) === 0 ? pick([email, `<${email}>`, word(odd)]) : word(pick(alphabets));
    const letters = [...pick([email, email, `${name} <${email}>`, `"${name}" <${email}>`, `${email} (${name})`])];
    for (let edits = below(3); edits > 0; edits -= 1) letters.splice(below(letters.length + 1), below(2), pick(odd));
    return letters.join('');
  });
  const share = (await acceptedAmong(texts, hasInternationalDomain)).length / texts.length;
  assert.ok(share > 0.2 && share < 0.8, `${share} of the texts are addresses, so one verdict is hardly tested`);
});
