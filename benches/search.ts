// Measures the operators' text search in its worst case, in which it has to scan all of 100,000 mails.
import type { Outbox } from './outbox.ts';
import type { Mail } from './provider.ts';
import { NO_RATE_LIMITS, type Stack } from './stack.ts';
import { inTurns, median, type Result } from './table.ts';

const MAILS = 100_000;
/** Mails that really go through the Worker after the oldest one. The others are copies of their rows. */
const SENT_MAILS = 1_000;
const COPIES_AT_ONCE = 10;
const ROUNDS = 9;

const FIRST_NAMES = ['Grace', 'José', 'Søren', 'Zoë', 'Mohammed', 'Ольга', '美咲'];
const LAST_NAMES = [
  'Hopper',
  'García Márquez',
  'Müller',
  'Okonkwo',
  'van der Berg',
  'Nguyễn',
  "O'Brien",
  'Kowalczyk',
  'Smith',
];
const SUBJECTS = [
  'Your order # is on its way',
  'Invoice # for your order',
  'We have received your payment for order #',
  'Questions about your order #?',
];

const SEARCHES = [
  { what: 'that finds nothing', query: 'babbage', findsOldest: false },
  { what: 'that finds the oldest', query: 'lovel 4711', findsOldest: true },
  // The slowest case: words are compared longest first, and only the shortest one rules a mail out.
  { what: 'with words that all mails have, and one that none has', query: 'example order shop qz', findsOldest: false },
];

export async function search(stack: Stack): Promise<Result[]> {
  const provider = await stack.provider();
  const outboxes = await stack.sealpostOnEachDatabase(provider, { variables: NO_RATE_LIMITS });
  for (const outbox of outboxes) {
    await outbox.post(provider.mails(1 + SENT_MAILS, 'ordinary').map(personalise));
    await outbox.untilIdle();
  }
  await provider.untilAllAccepted();
  await Promise.all(outboxes.map(fillWithCopies));
  const results: Result[] = [];
  for (const { what, query, findsOldest } of SEARCHES) {
    const times = await inTurns(ROUNDS, outboxes, async (outbox) => {
      const began = performance.now();
      const found = await outbox.find(query);
      const ms = performance.now() - began;
      const expected = findsOldest ? await outbox.sql('SELECT id FROM outbox ORDER BY seq LIMIT 1') : [];
      if (`${found}` !== `${expected}`)
        throw new Error(`the search for "${query}" found [${found}] instead of [${expected}]`);
      return ms;
    });
    const [sealpost = Number.NaN, object = Number.NaN] = times.map(median);
    results.push({
      what: `A search among ${MAILS.toLocaleString('en')} mails ${what}, median`,
      unit: 'ms',
      sealpost,
      object,
    });
  }
  return results;
}

/** Gives a mail a realistic recipient name and subject. The first mail is the one that a search should find. */
function personalise(mail: Mail, index: number): Mail {
  const pick = (words: string[]): string => words[index % words.length] ?? '';
  const [name, subject] =
    index === 0
      ? ['Ada Lovelace', 'Invoice 4711 for your order']
      : [`${pick(FIRST_NAMES)} ${pick(LAST_NAMES)}`, pick(SUBJECTS)];
  return {
    ...mail,
    to: `"${name}" <${mail.to}>`,
    content: { ...mail.content, subject: subject.replace('#', `${100_000 + index}`) },
  };
}

/** Copies the rows and content (`letters`) of all mails but the oldest, until the database has `MAILS` mails. */
async function fillWithCopies(outbox: Outbox): Promise<void> {
  const columns = (await outbox.sql("SELECT name FROM pragma_table_info('outbox') WHERE name <> 'seq'")) as string[];
  // The copy's number replaces the four characters after the id's prefix, so ids stay valid and in ascending order.
  const copyIdSql = "substr(o.id, 1, 4) || printf('z%03d', copy.value) || substr(o.id, 9)";
  const uniqueColumnSql: Record<string, string> = {
    id: copyIdSql,
    idempotency_key: "copy.value || '-' || o.idempotency_key",
    provider_message_id: "copy.value || '-' || o.provider_message_id",
  };
  const values = columns.map((column) => uniqueColumnSql[column] ?? `o.${column}`);
  for (let stored = 1 + SENT_MAILS; stored < MAILS; stored += COPIES_AT_ONCE * SENT_MAILS) {
    // `copies` numbers this round's copies. The join yields each original mail once for each number.
    const copies = Array.from({ length: COPIES_AT_ONCE }, (_, index) => Math.floor(stored / SENT_MAILS) + index);
    const fromOriginalsSql = `FROM json_each('[${copies}]') copy CROSS JOIN outbox o CROSS JOIN letters l ON l.outbox_id = o.id
      WHERE o.seq BETWEEN 2 AND ${1 + SENT_MAILS} LIMIT ${MAILS - stored}`;
    await outbox.sql(`INSERT INTO outbox (${columns}) SELECT ${values} ${fromOriginalsSql}`);
    await outbox.sql(`INSERT INTO letters SELECT ${copyIdSql}, l.body ${fromOriginalsSql}`);
  }
  const [count] = await outbox.sql('SELECT count(search_text) FROM outbox JOIN letters ON outbox_id = id');
  if (count !== MAILS) throw new Error(`${count} mails can be searched instead of ${MAILS}`);
}
