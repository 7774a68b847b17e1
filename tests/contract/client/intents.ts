// What the compiler must take and must refuse; it is never run. A line below `@ts-expect-error` that has no error is one.
import { createClient as libsql } from '@libsql/client';
import { cancelByKey, createClient, createOutbox, createSqlOutbox, handOver, outboxRow, outboxStatements, statusByKey, type Attachment, type Intent, type Outbox, type OutboxDatabase } from 'sealpost-client';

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

/** A program that reads the files it has made finds text there. */
export const decoded = (file: Attachment): string => atob(file.content);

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
  const letters = outboxStatements(right);
  await libsql({ url: 'file:a.db' }).batch([{ sql: 'INSERT INTO orders VALUES (?)', args: [1] }, ...letters], 'write');
  await createClient({ url: 'https://mail.example.com' }).wake(letters);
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
  await cancelByKey(outbox, { family: 'invitation', key: { invitationId: 'inv-1' }, revision: 1 });
  await Promise.all(right.map((mail) => statusByKey(createClient({}), mail)));
  // @ts-expect-error: another family's key
  await cancelByKey(outbox, { family: 'invitation', key: { reference: 7 } });
  // @ts-expect-error: a retry would be a second mail
  await createClient({}).send({ family: 'notice', to, content });
}

/** An app's own stand-in with the members of 0.8.0 also fits where its type is inferred. */
export async function standIn(db: OutboxDatabase, outbox = createOutbox({ db })): Promise<void> {
  const own = { statement: (mail: Intent) => outbox.statement(mail), sweep: () => outbox.sweep(), refused: async () => [] };
  const recording: Outbox = { ...own, statement: (mail) => own.statement(mail) };
  await Promise.all([standIn(db, own), standIn(db, recording)]).then(outbox.sweep);
}

/** What mocks derive from the outbox's functions is as in 0.8.0. */
export function derived(db: OutboxDatabase): Intent[] {
  const outbox = createOutbox({ db } as never);
  const seen: Parameters<typeof outboxRow | typeof outbox.statement>[0][] = [];
  const spy: ReturnType<typeof createOutbox> = { ...outbox, statement: (mail) => outbox.statement(seen[0] = mail), sweep: (...none) => outbox.sweep(...none) };
  return seen.filter(spy.statement);
}

/** An app's own versions of the functions, with the parameters of 0.8.0. */
export const wrapped: typeof createOutbox = (settings, world) => createOutbox({ ...settings, db: settings.db }, world);
export const keyedRow: typeof outboxRow = (mail: Intent) => outboxRow(mail);
export const sendingRow: typeof outboxRow = (mail) => (void createClient({}).send(mail), outboxRow(mail));
export function inferred(db: OutboxDatabase, seen: Intent[], outbox = createOutbox({ db })): typeof outbox {
  return { ...outbox, statement: (mail) => outbox.statement(seen[0] = mail), sweep: (...none) => outbox.sweep(...none) };
}
export function forwarding(db: OutboxDatabase, declared: Outbox, outbox = createOutbox({ db })): typeof outbox {
  return { ...outbox, sweep: (...none) => declared.sweep(...none) };
}
