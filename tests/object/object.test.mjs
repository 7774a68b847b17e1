// Tests the behaviour that is specific to the Durable Object as the database: automatic migration, compression, bodies
// over 2 MB, and kills under load.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';
import { mailHtml } from '../../benches/html.ts';
import { root } from '../../npm/lib/paths.mjs';
import { notices, record, SHORT, SHORT_TIMEOUTS, STEADY, TICK_POLL_MS } from '../e2e/checks.mjs';
import { startStack, until } from '../e2e/harness.mjs';

const MIB = 2 ** 20;

async function countByStatus(stack) {
  const rows = await stack.sql('SELECT status, count(*) AS mails FROM outbox GROUP BY 1');
  return Object.fromEntries(rows.map(({ status, mails }) => [status, mails]));
}

/** Returns four mails of the maximum size, and the file that two of them attach. */
function largestMails() {
  const html = `<p>${'é"'.repeat(699_000)}</p>`;
  const file = randomBytes(2 * MIB);
  const toAttachments = (contents) =>
    contents.map((content, index) => ({ filename: `${index}.pdf`, content: content.toString('base64') }));
  const report = (id, attachments) => ({
    family: 'report',
    idempotencyKey: id,
    to: 'large@example.org',
    content: { subject: id, text: 'a' },
    attachments,
  });
  const quarters = [0, 1, 2, 3].map((index) => file.subarray((index * MIB) / 2, ((index + 1) * MIB) / 2));
  const intents = {
    text: {
      ...notices('text', 1)[0],
      to: 'large@example.org',
      content: { subject: 'text', html: 'h'.repeat(2 * MIB - 500), text: 't'.repeat(2 * MIB - 500) },
    },
    quotes: { ...notices('quotes', 1)[0], to: 'large@example.org', content: { subject: 'quotes', html } },
    oneFile: report('one', toAttachments([file])),
    severalFiles: report('several', toAttachments(quarters)),
  };
  return { intents, file };
}

async function assertArrivedWhole(stack, { intents, file }) {
  const mails = (await stack.accepted()).filter(({ to }) => to[0] === 'large@example.org');
  const withSubject = (subject) => mails.find((mail) => mail.subject === subject);
  const text = await stack.content(withSubject('text'));
  const quotes = await stack.content(withSubject('quotes'));
  assert.ok(text.html === intents.text.content.html);
  assert.ok(text.text === intents.text.content.text);
  assert.ok(quotes.html === intents.quotes.content.html);
  assert.deepEqual(
    [withSubject('one').attachments.map(({ sha256 }) => sha256), withSubject('several').attachments.length],
    [[createHash('sha256').update(file).digest('hex')], 4],
  );
}

async function assertRowsAreSplit(stack) {
  // Long contents (`letters`) and attachments are split into `object_parts` and `object_pieces`, so that every row
  // stays below 2 MB.
  const [{ longest, parts }] =
    await stack.sql(`SELECT (SELECT count(*) FROM object_parts) AS parts, max(length(CAST(body AS BLOB))) AS longest
      FROM (SELECT body FROM letters UNION ALL SELECT body FROM attachments UNION ALL SELECT text FROM object_pieces)`);
  assert.ok(longest < 1_900_000 && parts > 0);
}

describe('the object', async () => {
  // A mail is sent inline only if the provider's timeout fits into the 30 s that a Worker may run after its response.
  // `STEADY` turns off rate limits. The stack has no proxy for database faults (`isGated`) and no R2 bucket (`files`).
  const stack = await startStack({
    vars: { ...STEADY, PROVIDER_TIMEOUT_MS: 20_000 },
    isObject: true,
    isGated: false,
    files: false,
  });
  after(() => stack.stop());
  const asOperator = (path, body) =>
    stack.fetch(path, { method: body ? 'POST' : 'GET', token: stack.secrets.operatorToken, body });
  const waitUntilSent = (id) =>
    until(async () => (await stack.intent(id)).status === 'sent', { what: `${id} is sent` });

  test('accepts a batch that would exceed the RPC size limit as a string', async () => {
    // The Worker must pass the transaction to the object as bytes, because a string can count twice towards the limit.
    const body = Array.from({ length: 100 }, (_, index) => ({
      to: `quoted-${index}@example.org`,
      subject: 'Total',
      html: `€${'"'.repeat(39_000)}`,
    }));
    const response = await stack.fetch('/emails/batch', { method: 'POST', token: stack.secrets.producerToken, body });
    assert.equal(response.status, 200);
    for (const { id } of response.body.data) await waitUntilSent(id);
  });

  test('sends, shows and erases mails of the maximum size', async () => {
    const mails = largestMails();
    const ids = {};
    for (const [name, intent] of Object.entries(mails.intents)) [ids[name]] = await record(stack, [intent]);
    for (const id of Object.values(ids)) await waitUntilSent(id);
    await assertArrivedWhole(stack, mails);

    const shown = await asOperator(`/v1/intents/${ids.oneFile}/message`, {});
    assert.equal(shown.body.files[0].bytes, mails.file.length);

    const resent = await asOperator(`/v1/intents/${ids.quotes}/send-again`, {});
    await waitUntilSent(resent.body.id);
    assert.ok((await stack.content((await stack.accepted()).at(-1))).html === mails.intents.quotes.content.html);

    await assertRowsAreSplit(stack);
    await asOperator('/v1/recipients/forget', { address: 'large@example.org' });
    assert.deepEqual(await stack.sql('SELECT id FROM object_pieces'), []);
  });

  test('takes a person out of cc and bcc in a compressed and a split content', async () => {
    const noise = () => randomBytes(900_000).toString('hex');
    const contents = [
      { subject: 'Small', html: mailHtml(1) },
      { subject: 'Large', html: noise(), text: noise() },
    ];
    const recipients = { cc: ['Erika <erika@example.org>', 'alan@example.org'], bcc: 'erika@example.org' };
    const mails = notices('invoice', 2).map((mail, index) => ({ ...mail, ...recipients, content: contents[index] }));
    const ids = await record(stack, mails);
    for (const id of ids) await waitUntilSent(id);
    assert.notDeepEqual(await stack.sql('SELECT id FROM object_pieces'), []);
    const { body } = await asOperator('/v1/recipients/forget', { address: 'erika@example.org' });
    assert.deepEqual([body.takenOut, body.removed.letters, body.elsewhere], [2, 0, 0]);
    assert.deepEqual(await stack.sql("SELECT outbox_id FROM letters WHERE body LIKE '%erika%'"), []);
    for (const [index, id] of ids.entries()) {
      await waitUntilSent((await asOperator(`/v1/intents/${id}/send-again`, {})).body.id);
      const copy = await stack.content((await stack.accepted()).at(-1));
      assert.ok(copy.html === contents[index].html);
      assert.deepEqual([copy.cc, copy.bcc], [['alan@example.org'], null]);
    }
    for (const { to } of mails) await asOperator('/v1/recipients/forget', { address: to });
  });

  test('sends and shows a compressed content, and finds an address in it', async () => {
    const content = {
      subject: 'compressed',
      html: `${mailHtml(1)}<p>Пишите: Named@example.org</p>`,
      text: '語'.repeat(999),
    };
    const [id] = await record(stack, [{ ...notices('compressed', 1)[0], content }]);
    await waitUntilSent(id);
    const { html, text } = await stack.content((await stack.accepted()).at(-1));
    const shown = await asOperator(`/v1/intents/${id}/message`, {});
    assert.ok(html === content.html && text === content.text && shown.body.text === text);
    const [{ bytes }] = await stack.sql('SELECT length(body) AS bytes FROM letters WHERE outbox_id = ?', [id]);
    assert.ok(bytes < 8_500, 'the content of about 30 kB has shrunk');
    assert.equal(
      (await asOperator('/v1/recipients/forget', { address: 'named@example.org', eraseElsewhere: true })).body.removed
        .letters,
      1,
    );
  });

  test('refuses /v1/wake, because it has no letterbox table', async () => {
    // The letterbox is a table into which apps write mails by SQL. They cannot do that in a Durable Object.
    const { status, body } = await stack.fetch('/v1/wake', {
      method: 'POST',
      token: stack.secrets.producerToken,
      body: { ids: ['a-letter'] },
    });
    assert.deepEqual([status, body.code], [409, 'no_letterbox']);
  });

  test('raises an alarm at DATABASE_ALARM_MB', async () => {
    await record(stack, [
      { ...notices('alarm', 1)[0], content: { subject: 'a', text: randomBytes(750_000).toString('base64') } },
    ]);
    const alarms = async () => {
      await stack.tick();
      const { body } = await asOperator('/v1/alarms');
      return body.items.filter(({ alarm }) => alarm === 'database_large');
    };
    assert.equal((await alarms()).length, 0);
    await stack.configure({ DATABASE_ALARM_MB: 1 });
    assert.equal((await alarms()).length, 1);
  });
});

test('a Worker migrates an object that has an older schema, keeps its rows, and sends new mails', async (context) => {
  const stack = await startStack({
    // The unreachable URL keeps the Worker away from the object while the test applies all but the last two migrations.
    vars: { ...STEADY, DATABASE_URL: 'http://127.0.0.1:1' },
    isObject: true,
    isGated: false,
  });
  context.after(() => stack.stop());
  await stack.sql(
    'CREATE TABLE schema_migrations (version INTEGER PRIMARY KEY, name TEXT, sha256 TEXT, serves_from INTEGER, applied_at INTEGER)',
  );
  const names = readdirSync(join(root, 'migrations')).filter((name) => /^\d/.test(name));
  for (const [index, name] of names.slice(0, -2).entries()) {
    const text = readFileSync(join(root, 'migrations', name), 'utf8');
    const row = `INSERT INTO schema_migrations VALUES (${index + 1}, '', '${createHash('sha256').update(text).digest('hex')}', 1, 1)`;
    await stack.knock('transact', { requests: [{ type: 'sequence', sql: `${text};${row}` }], version: 0 });
  }
  // An arbitrary row that must survive the migration.
  await stack.sql("INSERT INTO pace (name, next_free_at) VALUES ('earlier', 9000000000000)");
  await stack.configure({ DATABASE_URL: '' });
  const responses = await Promise.all(notices('first', 5).map((intent) => stack.intents([intent])));
  assert.deepEqual(new Set(responses.map(({ status }) => status)), new Set([202]));
  await until(async () => (await countByStatus(stack)).sent === 5);
  assert.deepEqual(
    await stack.sql(
      "SELECT max(version) AS version, (SELECT count(*) FROM pace WHERE name = 'earlier') AS kept FROM schema_migrations",
    ),
    [{ version: names.length, kept: 1 }],
  );
});

test('of 1,000 mails none is lost, doubled or misreported while the runtime is killed and the object loses responses', async (context) => {
  // Claims and retry delays are short, so that mails recover soon after each kill. A timeout is just one more fault.
  const vars = { ...SHORT, ...SHORT_TIMEOUTS };
  const stack = await startStack({ vars, isObject: true, consumer: { maxBatchSize: 20, retryDelay: 0 } });
  context.after(() => stack.stop());
  // Inject 80 faults, spaced out by `skip` requests. Three in four lose the response to a committed transaction.
  await stack.faults.database(
    [7, 11, 17, 23].flatMap((skip) =>
      Array.from({ length: 20 }, (_, index) => ({ kind: index % 4 ? 'drop_after_commit' : 'refuse', skip })),
    ),
  );
  const intents = notices('killed', 1_000);
  // The first 800 go in batches of ten. The rest go singly, so that the object can send them inline.
  const batches = Array.from({ length: 80 }, (_, index) => intents.slice(index * 10, index * 10 + 10));
  const singles = intents.slice(800).map((mail) => [mail]);
  const requests = interleave(batches, singles);
  const ids = [];
  let kills = 0;
  let hasForwarded = false;
  const submitAll = async () => {
    for (let mails = requests.pop(); mails; mails = requests.pop())
      ids.push(...(await until(() => submitMails(stack, mails), { what: 'the request is answered' })));
  };
  const killRepeatedly = async () => {
    for (const recorded of [150, 400, 650, 900]) {
      await until(() => ids.length >= recorded, { timeoutMs: 120_000 });
      hasForwarded ||= (await stack.knock('calls')).includes('request');
      await stack.killWorker();
      await stack.startWorker();
      kills += 1;
    }
  };
  await Promise.all([killRepeatedly(), submitAll(), submitAll(), submitAll(), submitAll()]);
  await until(async () => (await stack.tick().then(() => countByStatus(stack))).sent === 1_000, {
    timeoutMs: 180_000,
    pollMs: TICK_POLL_MS,
    what: 'every mail is sent',
  });

  const hits = (await stack.database.faultsNow()).rules.reduce((sum, rule) => sum + rule.hits, 0);
  await stack.database.clearFaults();
  const rows = await stack.sql('SELECT id, provider_message_id FROM outbox');
  const accepted = await stack.accepted();
  assert.deepEqual(rows.map(({ id }) => id).sort(), ids.sort());
  assert.deepEqual(accepted.map(({ to }) => to[0]).sort(), intents.map(({ to }) => to).sort());
  assert.deepEqual(rows.map((row) => row.provider_message_id).sort(), accepted.map(({ id }) => id).sort());
  // Guard against a vacuous pass: the kills, half of the faults and forwarded work must have happened.
  assert.ok(kills === 4 && hits >= 40 && hasForwarded, `${kills} kills, ${hits} faults`);
});

/** Mixes two lists of requests, by sorting on the last digit of the number in each one's first recipient. */
function interleave(batches, singles) {
  const lastDigit = ([mail]) => mail.to.split('@')[0].at(-1);
  return [...batches, ...singles].sort((one, other) => lastDigit(one).localeCompare(lastDigit(other)));
}

/** Submits the mails in one request, and returns their ids. Throws if the request fails, so that `until` repeats it. */
async function submitMails(stack, mails) {
  if (mails.length > 1) return (await stack.intents(mails)).body.intents.map(({ id }) => id);
  const [{ idempotencyKey, to, content }] = mails;
  const { body } = await stack.fetch('/emails', {
    method: 'POST',
    token: stack.secrets.producerToken,
    headers: { 'idempotency-key': idempotencyKey },
    body: { to, ...content },
  });
  assert.ok(body.id);
  return [body.id];
}
