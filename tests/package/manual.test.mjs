// Tests the manual's examples against a new project: its TypeScript compiles, its commands exist with their options,
// and the examples for sending do what their pages say.
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, suite, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { transform } from 'esbuild';
import { wranglerToml } from '../../npm/init/template.ts';
import { nodeModule, pinnedNode, root } from '../../npm/lib/paths.mjs';
import { mustRun, run } from '../../scripts/lib/programs.mjs';
import { APP_PAGES, GUIDE_PAGES } from '../browser/guide/pages.ts';
import { command, env, folder } from './installed.mjs';

/** Other tests compile or run these pages' code, which needs a framework, a database or Cloudflare's types. */
const TESTED_ELSEWHERE = [
  'README',
  'better-auth',
  'd1',
  'events',
  'frameworks',
  'mysql',
  'outbox',
  'postgres',
  'reminders',
  'sqlite',
  ...APP_PAGES.map((name) => `guide/${name}`),
];

/** What the examples import besides Sealpost. */
const LIBRARIES = ['@libsql', '@react-email', '@types', 'react', 'resend'];

const read = (path) => readFileSync(join(root, path), 'utf8');
const pagesIn = (path) =>
  readdirSync(join(root, path)).flatMap((name) => (name.endsWith('.md') ? `${path}/${name}` : []));
/** The guide and the reference share file names, so the guide's pages keep their folder: `guide/outbox` and `outbox`. */
const nameOf = (path) => path.replace(/^(docs|client)\/|\.md$/g, '');

const guide = pagesIn('docs/guide');
const blocks = ['README.md', 'client/README.md', ...pagesIn('docs'), ...guide].flatMap((path) =>
  [...read(path).matchAll(/^ *```(\w*)\n(.*?)^ *```$/gms)].map(([, language, text]) => ({
    page: nameOf(path),
    language,
    text,
  })),
);

/** The guide also has commands in its sentences, tables and checklist. */
const inlineCommands = guide.flatMap((path) =>
  (read(path).match(/(?<=`)[^`\n]*npx sealpost [a-z][^`\n]*(?=`)/g) ?? []).map((text) => ({
    page: nameOf(path),
    text,
  })),
);

/** A block that begins with `import` is a whole module. Any other is a fragment. */
const modules = blocks.filter(
  ({ page, language, text }) => /^tsx?$/.test(language) && /^\s*import /.test(text) && !TESTED_ELSEWHERE.includes(page),
);

/** The words after each `npx sealpost`, without quoted values, and up to a comment or the shell's next command. */
function commandsIn(text) {
  const lines = text.replaceAll('\\\n', ' ').matchAll(/npx sealpost (.*)/g);
  return [...lines].map(([, line]) =>
    line
      .replace(/'[^']*'|"[^"]*"/g, 'VALUE')
      .split(/[#;|&`)'"]/)[0]
      .trim()
      .split(/\s+/),
  );
}

/** Returns what the installed command prints for `help` before these words, or nothing if it does not know them. */
async function helpOf(words) {
  const { Machine, sealpost } = await import(pathToFileURL(join(folder, 'node_modules/sealpost/npm/lib/machine.mjs')));
  const machine = new Machine(assert.fail);
  let help = '';
  machine.write = (isError, text) => {
    if (!isError) help += text;
    return true;
  };
  await sealpost(machine, ['help', ...words]);
  return help;
}

/** Returns the command's name if there is no such command, and otherwise the options that it lacks. */
async function unknownWords(words) {
  let help = await helpOf(words.slice(0, 1));
  // `token add` and `audit verify` have options of their own.
  if (/^Commands:/m.test(help) && /^\w/.test(words[1] ?? '')) help = await helpOf(words.slice(0, 2));
  if (!help) return words.slice(0, 1);
  const known = [...help.matchAll(/^ {2}(?:(-\w), | {4})(--[\w-]+)/gm)].flatMap(([, ...names]) => names);
  return words.flatMap((word) => word.match(/^--?[a-z][\w-]*/) ?? []).filter((option) => !known.includes(option));
}

suite('the manual', () => {
  const cwd = mkdtempSync(join(folder, 'manual-'));

  before(() => {
    cpSync(join(folder, 'node_modules', 'sealpost', 'dist', 'starter'), cwd, { recursive: true });
    writeFileSync(join(cwd, 'wrangler.toml'), wranglerToml({}));
    for (const name of ['node_modules', 'guide']) mkdirSync(join(cwd, name));
    for (const name of LIBRARIES) symlinkSync(nodeModule(name), join(cwd, 'node_modules', name));
  });

  test("the guide's links lead through all its pages, in the order of its list", () => {
    const listed = [...read('docs/guide/README.md').matchAll(/^\| \[.*?\]\(([\w-]+)\.md\)/gm)].map(([, name]) => name);
    assert.deepEqual(GUIDE_PAGES, ['README', ...listed]);
    assert.deepEqual(GUIDE_PAGES.map((name) => `docs/guide/${name}.md`).sort(), guide.toSorted());
  });

  test('the guide has no TypeScript that is neither a module nor a step of its app', () => {
    const untested = blocks.filter(
      (block) =>
        block.page.startsWith('guide/') &&
        /^tsx?$/.test(block.language) &&
        !TESTED_ELSEWHERE.includes(block.page) &&
        !modules.includes(block),
    );
    assert.deepEqual(untested, []);
  });

  test("its modules compile with a new project's families", async () => {
    await mustRun('sealpost build', command, ['build'], { cwd, env });
    const files = modules.map(({ page, language }, index) => `${page}-${index}.${language}`);
    assert.ok(files.length >= 6, `only ${files} were found`);
    for (const [index, name] of files.entries()) writeFileSync(join(cwd, name), modules[index].text);
    const compilerOptions = {
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      module: 'nodenext',
      jsx: 'react-jsx',
      types: ['node'],
    };
    writeFileSync(join(cwd, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: [...files, 'sealpost.d.ts'] }));
    const { code, stdout, stderr } = await run(pinnedNode, [nodeModule('typescript', 'bin', 'tsc')], { cwd });
    assert.equal(code, 0, stdout + stderr);
  });

  test('its commands exist, with their options', async () => {
    const commands = [...blocks, ...inlineCommands].flatMap(({ page, text }) =>
      commandsIn(text).map((words) => ({ page, words })),
    );
    assert.ok(commands.length >= 50, `only ${commands.length} commands were found`);
    const mistakes = [];
    for (const { page, words } of commands)
      for (const word of await unknownWords(words)) mistakes.push(`${page}.md: ${word} in "${words.join(' ')}"`);
    assert.deepEqual(mistakes, []);
  });

  test('a wrong command or option would be noticed', async () => {
    const commands = commandsIn(`npx sealpost deplay; true
      npx sealpost token drop shop
      npx sealpost token list --role support # --comment
      npx sealpost purge --note "a # --b" \\\n --famil=notice`);
    assert.deepEqual(await Promise.all(commands.map(unknownWords)), [['deplay'], ['token'], ['--role'], ['--famil']]);
  });

  // They get a process of their own, because testing.test.mjs loads another project into this one's test client.
  test('its examples send the mails that their pages describe', async () => {
    for (const [page, ofPage] of Map.groupBy(modules, ({ page }) => page))
      for (const [index, { language, text }] of ofPage.entries()) {
        const { code } = await transform(text, { loader: language, jsx: 'automatic' });
        writeFileSync(join(cwd, `${page}-${index}.js`), code);
      }
    writeFileSync(join(cwd, 'blocks.json'), JSON.stringify(blocks));
    cpSync(join(import.meta.dirname, 'manual-examples.mjs'), join(cwd, 'examples.mjs'));
    const options = { cwd, env: { NODE_TEST_CONTEXT: undefined } };
    const { code, stdout, stderr } = await run(pinnedNode, ['--test-reporter=tap', 'examples.mjs'], options);
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /^# pass [1-9]/m);
  });
});
