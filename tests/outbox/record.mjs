// Records the rows that a release's client leaves in an app's outbox, for recorded-rows.test.mjs. It needs a built
// Worker, and never replaces a recording:
//
//   node tests/outbox/record.mjs 0.11.0 tests/outbox/recorded/client.mjs
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { createTable, d1, ENGINES, insert, NO_NOTICES, stack, stopShop } from './shop.mjs';

const [release, bundle] = process.argv.slice(2);

async function record(client, name, engine) {
  const outbox = engine.outboxOf(client);
  const mail = (subject, reference, more) => ({
    family: 'notice',
    ...(reference && { key: { reference: `${release} ${name} ${reference}` } }),
    to: `${subject.replaceAll(' ', '-')}-${release}-${name}@example.com`,
    content: { subject, text: 'Thank you.' },
    ...more,
  });
  async function commit(...mails) {
    if (name === 'd1') await d1.db.batch(mails.map((each) => outbox.statement(each)));
    else for (const each of mails) await insert(engine, client.outboxRow(each));
  }
  const schema = engine.schemaOf(client);
  await createTable(engine, schema);

  await commit(mail('invalid', 'invalid', { to: 'nobody' }));
  await outbox.sweep();
  await stack.configure(NO_NOTICES);
  await commit(mail('cured', 'cured'), mail('cured keyless'));
  await outbox.sweep();
  await stack.configure({});
  await commit(
    mail('behind cured', 'cured'),
    mail('waiting', 'waiting'),
    mail('posted', 'posted'),
    mail('keyless'),
    mail('keyless'),
    mail('spelt', 'Cafe\u0301 '),
  );
  const rows = await engine.run(`SELECT id, refused_by, refusal, intent FROM sealpost_outbox ORDER BY ${engine.order}`);
  return { schema, rows };
}

try {
  const client = await import(pathToFileURL(bundle));
  const tables = {};
  for (const [name, engine] of Object.entries(ENGINES))
    if (engine.schemaOf(client)) tables[name] = await record(client, name, engine);
  const path = join(import.meta.dirname, 'recorded', `rows-${release}.json`);
  writeFileSync(path, `${JSON.stringify(tables, null, 1)}\n`, { flag: 'wx' });
} finally {
  await stopShop();
}
