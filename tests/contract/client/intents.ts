// What the compiler must take and must refuse; it is never run. A line below `@ts-expect-error` that has no error is one.
import { createClient as libsql } from '@libsql/client';
import { cancelByKey, createClient, createOutbox, createSqlOutbox, handOver, outboxRow, statusByKey, type Attachments, type Bytes, type Cancellation, type D1Outbox, type Intent, type OutboxDatabase, type OutboxMail } from 'sealpost-client';
import { createFlows, letterboxStatements } from 'sealpost-client/flows';

const to = 'ada@example.com';
const content = { subject: 'Hello', text: 'Good news.' };
const data = { company: 'Example Ltd', programme: 'Mentoring', inviterName: 'Grace', acceptUrl: 'https://example.com/i/1' };

export const right: Intent[] = [
  { family: 'invitation', key: { invitationId: 'inv-1' }, to, data },
  { family: 'invitation', idempotencyKey: 'a', to: { email: to, name: 'Ada' }, data: { ...data, note: 'Do come.' }, revision: 1 },
  { family: 'notice', key: { reference: 7n }, to, content },
  { family: 'notice', idempotencyKey: 'e', to, content, secret: { code: '482913' } },
  { family: 'report', idempotencyKey: 'b', to, content, attachments: [{ filename: 'a.txt', content: 'YQ==' }] },
  { family: 'invitation', idempotencyKey: 'c', to: [to, { email: to }], cc: to, bcc: [], from: to, replyTo: [to], headers: { References: '<a@b>' }, subject: 'Come', data },
  { family: 'report', idempotencyKey: 'd', to, content, attachments: [{ filename: 'a.png', content: new ArrayBuffer(1), contentId: 'a' }, { filename: 'b.pdf', path: 'https://example.com/b' }, { filename: 'c.csv', text: 'c' }] },
];

/** A program can tell a mail's files apart. */
export const sources = (files: Attachments): (string | Bytes)[] => files.map((file) => ('text' in file ? file.text : file.path === undefined ? file.content : file.path));
// @ts-expect-error: a text file has neither
export const withoutTexts = (files: Attachments): (string | Bytes)[] => files.map((file) => file.content ?? file.path);

export const wrong: Intent[] = [
  // @ts-expect-error: it names no fact
  { family: 'notice', to, content },
  // @ts-expect-error: two names of one fact
  { family: 'notice', idempotencyKey: 'a', key: { reference: 'a' }, to, content },
  // @ts-expect-error: the key of another family
  { family: 'invitation', key: { reference: 'a' }, to, data },
  // @ts-expect-error: words that the template needs are missing
  { family: 'invitation', idempotencyKey: 'a', to, data: { company: 'Example Ltd' } },
  // @ts-expect-error: the template writes
  { family: 'invitation', idempotencyKey: 'a', to, content },
  // @ts-expect-error: it has no template
  { family: 'notice', idempotencyKey: 'a', to, data },
  // @ts-expect-error: a renewal notice counts its window from businessAt
  { family: 'renewal_notice', idempotencyKey: 'a', to, data: { company: 'a', customerName: 'b', plan: 'c', renewsOn: 'd', amount: 'e', manageUrl: 'https://f' } },
  // @ts-expect-error: no such decision
  { family: 'application_decision', idempotencyKey: 'a', to, data: { company: 'a', programme: 'b', applicantName: 'c', decision: 'maybe' } },
  // @ts-expect-error: a file is in one place
  { family: 'report', idempotencyKey: 'a', to, content, attachments: [{ filename: 'a.txt', content: 'YQ==', path: 'https://example.com/a' }] },
  // @ts-expect-error: a file has its text or its content
  { family: 'report', idempotencyKey: 'a', to, content, attachments: [{ filename: 'a.txt', text: 'a', content: 'YQ==' }] },
  // @ts-expect-error: a file has its text or a path
  { family: 'report', idempotencyKey: 'a', to, content, attachments: [{ filename: 'a.txt', text: 'a', path: 'https://example.com/a' }] },
  // @ts-expect-error: a file without a name
  { family: 'report', idempotencyKey: 'a', to, content, attachments: [{ content: 'YQ==' }] },
  // @ts-expect-error: a Blob must be read first
  { family: 'report', idempotencyKey: 'a', to, content, attachments: [{ filename: 'a.txt', content: new Blob() }] },
  // @ts-expect-error: a file without content
  { family: 'report', idempotencyKey: 'a', to, content, attachments: [{ filename: 'a.txt' }] },
  // @ts-expect-error: a misspelt field
  { family: 'report', idempotencyKey: 'a', to, content, attachments: [{ filename: 'a.txt', text: 'a', contentTyp: 'text/csv' }] },
  // @ts-expect-error: ready content has its own subject
  { family: 'notice', idempotencyKey: 'a', to, content, subject: 'Hello' },
  // @ts-expect-error: no such family
  { family: 'unheard_of', idempotencyKey: 'a', to, content },
];

/** Letters go into a batch of the official client as they are. */
export async function inOneTransaction(): Promise<void> {
  const letters = letterboxStatements(right);
  await libsql({ url: 'file:a.db' }).batch([{ sql: 'INSERT INTO orders VALUES (?)', args: [1] }, ...letters], 'write');
  await createFlows({ url: 'https://mail.example.com' }).wake(letters);
}

/** `send` checks a mail against its family, too. */
export async function sendOne(): Promise<boolean> {
  const { send } = createClient({ url: 'https://mail.example.com' });
  // @ts-expect-error: it has no template
  await send({ family: 'notice', idempotencyKey: 'a', to, data });
  return (await send({ family: 'invitation', idempotencyKey: 'a', to, data })).outcome === 'waiting';
}

/** Only a row may lack its key. */
export async function byKey(): Promise<void> {
  const outbox = createSqlOutbox({ url: 'https://mail.example.com', postgres: async () => ({ rows: [] }) });
  await handOver(outbox, [outboxRow({ family: 'invitation', to, data }), ...right.map(outboxRow)]);
  await cancelByKey(createClient({}), { family: 'invitation', key: { invitationId: 'inv-1' }, revision: 1 });
  // @ts-expect-error: an outbox cancels by a row
  await cancelByKey(outbox, { family: 'invitation', key: { invitationId: 'inv-1' } });
  (await statusByKey(outbox, right)).map(({ status }) => status);
  await Promise.all(right.map((mail) => statusByKey(createClient({}), mail)));
  // @ts-expect-error: another family's key
  await statusByKey(outbox, { family: 'invitation', key: { reference: 7 } });
  // @ts-expect-error: a retry would be a second mail
  await createClient({}).send({ family: 'notice', to, content });
}

/** A function that wraps `statement` takes a mail without a key too, and an app's own outbox needs every member. */
export function wrapped(db: OutboxDatabase, seen: (OutboxMail | Cancellation)[]): D1Outbox {
  const outbox = createOutbox({ db });
  const keyless: Parameters<typeof outbox.statement>[0] = { family: 'notice', to, content };
  // @ts-expect-error: it cannot hand a row over
  handOver({ sweep: outbox.sweep }, outbox.statement(keyless));
  return { ...outbox, statement: (mail) => outbox.statement(seen[0] = mail) };
}
