// Tests the file watcher of the local stack, which recompiles templates and families.toml into build/project.js.
// Editors and tools save files in different ways. Each way must be noticed, and must leave the watcher working.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { watchProject } from '../../npm/lib/project.mjs';

/** Returns a families.toml with one family, which uses the folder templates/`template`. */
const familiesToml = (template, prefix = 'tea') =>
  `[family.tea]\nprefix = "${prefix}"\ntemplate = "${template}"\nkey = ["id"]\nretry_limit = 5\npriority = 1\n`;

/** Watches a new project. `waitForText` waits until the compiled module or the last message contains a text. */
async function startWatching(context) {
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-watch-'));
  const pathOf = (path) => join(folder, path);
  const write = (path, text) => {
    mkdirSync(dirname(pathOf(path)), { recursive: true });
    writeFileSync(pathOf(path), text);
  };
  const writeTemplate = (path, text) => {
    for (const file of ['subject.txt', 'body.html']) write(`${path}/${file}`, text);
    write(`${path}/body.txt`, '{% extends "layout.txt" %}');
  };
  const writeAllTemplates = (path, text) => {
    for (const layout of ['layout.html', 'layout.txt']) write(`${path}/${layout}`, 'Layout');
    writeTemplate(`${path}/tea`, text);
  };
  write('families.toml', familiesToml('tea'));
  writeAllTemplates('templates', 'first');
  const lines = new EventEmitter();
  let lastMessage = '';
  const onMessage = (line) => {
    lastMessage = line;
    lines.emit('line', line);
  };
  const stop = await watchProject({ folder, out: pathOf('build'), tell: onMessage });
  context.after(async () => {
    await stop();
    rmSync(folder, { recursive: true });
  });
  const waitForText = async (text) => {
    while (!(lastMessage + readFileSync(pathOf('build/project.js'), 'utf8')).includes(text))
      await once(lines, 'line', { signal: context.signal });
  };
  const move = (from, to) => renameSync(pathOf(from), pathOf(to));
  const remove = (path) => rmSync(pathOf(path), { recursive: true });
  return { pathOf, write, writeTemplate, writeAllTemplates, move, remove, waitForText };
}

const SUBJECT = 'templates/tea/subject.txt';

/** Different ways to save a change. Each sets the mail's subject to `text`. */
const WAYS_TO_SAVE = {
  'written in place': ({ write }, text) => write(SUBJECT, text),
  'saved by renaming': ({ write, move }, text) => {
    write('templates/tea/sed4Xk2', text);
    move('templates/tea/sed4Xk2', SUBJECT);
  },
  'replaced by a file of the same age': ({ pathOf, write, move }, text) => {
    const { atime, mtime } = statSync(pathOf(SUBJECT));
    write('other.txt', text);
    utimesSync(pathOf('other.txt'), atime, mtime);
    move('other.txt', SUBJECT);
  },
  'its folder replaced': ({ writeTemplate, move }, text) => {
    writeTemplate('new', text);
    move('templates/tea', `old-${text}`);
    move('new', 'templates/tea');
  },
  'templates/ replaced': ({ writeAllTemplates, move }, text) => {
    writeAllTemplates('new', text);
    move('templates', `old-${text}`);
    move('new', 'templates');
  },
  'templates/ removed and made again at once': ({ pathOf, writeAllTemplates, remove }, text) => {
    writeAllTemplates('new', text);
    remove('templates');
    cpSync(pathOf('new'), pathOf('templates'), { recursive: true });
  },
  'templates/ removed and made again later': async ({ writeAllTemplates, remove, waitForText }, text) => {
    remove('templates');
    await waitForText('there is no such file');
    writeAllTemplates('templates', text);
  },
  'families.toml saved by renaming, with a new template': async ({ write, writeTemplate, move, waitForText }, text) => {
    write('families.new', familiesToml(text));
    move('families.new', 'families.toml');
    await waitForText(`templates/${text}/subject.txt cannot be read`);
    writeTemplate(`templates/${text}`, text);
  },
};

for (const [way, save] of Object.entries(WAYS_TO_SAVE)) {
  test(`a change is compiled, and so is the next: ${way}`, { timeout: 60_000 }, async (context) => {
    const project = await startWatching(context);
    for (const text of ['one', 'two']) {
      await save(project, text);
      await project.waitForText(`subject.txt":"${text}"`);
    }
    project.write('templates/layout.txt', '{% wrong %}');
    await project.waitForText('templates/layout.txt: line 1');
    assert.match(
      readFileSync(project.pathOf('build/project.js'), 'utf8'),
      /subject\.txt":"two"/,
      'a mistake leaves the Worker as it is',
    );
  });
}

test('a file that is not in UTF-8 is reported, and read once it is', { timeout: 60_000 }, async (context) => {
  const { pathOf, write, remove, waitForText } = await startWatching(context);
  write(SUBJECT, Buffer.from('Grüße', 'latin1'));
  await waitForText('templates/tea/subject.txt: line 1 is not in the encoding UTF-8');
  write(SUBJECT, '\ufeffGrüße\r\n');
  await waitForText('subject.txt":"Grüße');
  remove('families.toml');
  await waitForText('families.toml cannot be read');
  const families = `\ufeff${familiesToml('tea', 'chai')}`;
  write('families.toml', Buffer.from(families, 'utf16le'));
  await waitForText('families.toml: line 1 is not in the encoding UTF-8');
  write('families.toml', families);
  await waitForText('"prefix":"chai"');
  assert.doesNotMatch(readFileSync(pathOf('build/project.js'), 'utf8'), /\ufffd/);
});
