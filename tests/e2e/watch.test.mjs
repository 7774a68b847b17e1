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

/** Returns a families.toml with one family (kind of mail), which uses the folder templates/`template`. */
const family = (template, prefix = 'tea') =>
  `[family.tea]\nprefix = "${prefix}"\ntemplate = "${template}"\nkey = ["id"]\nretry_limit = 5\npriority = 1\n`;

/** Creates a project and watches it. `shows` waits until the compiled module or the last message contains a text. */
async function startWatching(context) {
  const folder = mkdtempSync(join(tmpdir(), 'sealpost-watch-'));
  const at = (path) => join(folder, path);
  const write = (path, text) => {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  };
  const template = (path, text) => {
    for (const file of ['subject.txt', 'body.html']) write(`${path}/${file}`, text);
    write(`${path}/body.txt`, '{% extends "layout.txt" %}');
  };
  const templates = (path, text) => {
    for (const layout of ['layout.html', 'layout.txt']) write(`${path}/${layout}`, 'Layout');
    template(`${path}/tea`, text);
  };
  write('families.toml', family('tea'));
  templates('templates', 'first');
  const lines = new EventEmitter();
  let lastMessage = '';
  const tell = (line) => {
    lastMessage = line;
    lines.emit('line', line);
  };
  const stop = await watchProject({ folder, out: at('build'), tell });
  context.after(async () => {
    await stop();
    rmSync(folder, { recursive: true });
  });
  const shows = async (text) => {
    while (!(lastMessage + readFileSync(at('build/project.js'), 'utf8')).includes(text))
      await once(lines, 'line', { signal: context.signal });
  };
  const move = (from, to) => renameSync(at(from), at(to));
  const remove = (path) => rmSync(at(path), { recursive: true });
  return { at, write, template, templates, move, remove, shows };
}

const SUBJECT = 'templates/tea/subject.txt';

/** Different ways to save a change. Each sets the mail's subject to `text`. */
const WAYS_TO_SAVE = {
  'written in place': ({ write }, text) => write(SUBJECT, text),
  'saved by renaming': ({ write, move }, text) => {
    write('templates/tea/sed4Xk2', text);
    move('templates/tea/sed4Xk2', SUBJECT);
  },
  'replaced by a file of the same age': ({ at, write, move }, text) => {
    const { atime, mtime } = statSync(at(SUBJECT));
    write('other.txt', text);
    utimesSync(at('other.txt'), atime, mtime);
    move('other.txt', SUBJECT);
  },
  'its folder replaced': ({ template, move }, text) => {
    template('new', text);
    move('templates/tea', `old-${text}`);
    move('new', 'templates/tea');
  },
  'templates/ replaced': ({ templates, move }, text) => {
    templates('new', text);
    move('templates', `old-${text}`);
    move('new', 'templates');
  },
  'templates/ removed and made again at once': ({ at, templates, remove }, text) => {
    templates('new', text);
    remove('templates');
    cpSync(at('new'), at('templates'), { recursive: true });
  },
  'templates/ removed and made again later': async ({ templates, remove, shows }, text) => {
    remove('templates');
    await shows('there is no such file');
    templates('templates', text);
  },
  'families.toml saved by renaming, with a new template': async ({ write, template, move, shows }, text) => {
    write('families.new', family(text));
    move('families.new', 'families.toml');
    await shows(`templates/${text}/subject.txt cannot be read`);
    template(`templates/${text}`, text);
  },
};

for (const [way, save] of Object.entries(WAYS_TO_SAVE)) {
  test(`a change is compiled, and so is the next: ${way}`, { timeout: 60_000 }, async (context) => {
    const project = await startWatching(context);
    for (const text of ['one', 'two']) {
      await save(project, text);
      await project.shows(`subject.txt":"${text}"`);
    }
    project.write('templates/layout.txt', '{% wrong %}');
    await project.shows('templates/layout.txt: line 1');
    assert.match(
      readFileSync(project.at('build/project.js'), 'utf8'),
      /subject\.txt":"two"/,
      'a mistake leaves the Worker as it is',
    );
  });
}

test('a file in an unsupported encoding is reported, and UTF-16 files are read', {
  timeout: 60_000,
}, async (context) => {
  const { at, write, remove, shows } = await startWatching(context);
  write(SUBJECT, Buffer.from('Grüße', 'latin1'));
  await shows('templates/tea/subject.txt: line 1 is not in the encoding UTF-8');
  write(SUBJECT, Buffer.from('\ufeffGrüße\r\n', 'utf16le'));
  await shows('subject.txt":"Grüße');
  remove('families.toml');
  await shows('families.toml cannot be read');
  // `swap16` turns the text into big-endian UTF-16.
  write('families.toml', Buffer.from(`\ufeff${family('tea', 'chai')}`, 'utf16le').swap16());
  await shows('"prefix":"chai"');
  assert.doesNotMatch(readFileSync(at('build/project.js'), 'utf8'), /\ufffd/);
});
