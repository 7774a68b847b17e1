// Programs that read and change a mail's `attachments`; they are compiled and never run. A line below
// `@ts-expect-error` that has no error is one. intents.ts has the wrong files in a new mail.
import type { Attachment, Attachments, Bytes, Intent, RemoteAttachment, TextAttachment } from 'sealpost-client';

type Stored = Attachment<string | Bytes> | RemoteAttachment;
declare const mail: Intent<'report'>;
const files = mail.attachments ?? [];

// As written for 0.7.0, which had no text files.
export const stored: Stored[] = mail.attachments ?? [];
export const first: Stored | undefined = mail.attachments?.[0];
export const names = files.map((file: Stored) => file.filename);
export const sources: (string | Bytes)[] = files.map((file) => (file.path === undefined ? file.content : file.path));
export const shortSources: (string | Bytes)[] = files.map((file) => file.content ?? file.path);

// As written for 0.7.0 or 0.8.0. The inner callbacks get their types from the file's.
export const renamed = files.map((file) => file.filename.replace(/x/, (match) => match.toUpperCase()));
export const parameters = files.map((file) => file.contentType?.split(';').map((part) => part.trim()));
export const remote: RemoteAttachment[] = files.filter((file) => file.path !== undefined);
export const sums = files.map(({ content }) =>
  content instanceof Uint8Array ? content.reduce((sum, byte) => sum + byte, 0) : 0,
);

// As written for 0.8.0.
export const texts: string[] = files.map((file) => ('text' in file ? file.text : ''));
export const lines = files.flatMap((file) => ('text' in file ? file.text.split('\n').map((line) => line.trim()) : []));
export const all: (Stored | TextAttachment)[] = files;
mail.attachments = all;
files.push({ filename: 'a.csv', text: 'a' });

// As written for 0.9.0, which has a name for the list.
export const named: Attachments = [...files, { filename: 'a.csv', text: 'a' }];
export interface Numbered extends Attachments {
  number: number;
}
mail.attachments = named;

// @ts-expect-error: a misspelt field
files.map((file) => file.fileName);
// @ts-expect-error: a name is no number
export const numbers: number[] = files.map((file) => file.filename);
// @ts-expect-error: a file without content
files.unshift({ filename: 'a.txt' });
// @ts-expect-error: a file without content, beside right ones
mail.attachments = [...files, { filename: 'a.txt' }];
// @ts-expect-error: a name is no file
files[0] = 'a.txt';
// @ts-expect-error: a file without a name
files.concat([{ content: 'YQ==' }]);
// @ts-expect-error: a file has its text or a path
files.push({ filename: 'a.txt', text: 'a', path: 'https://example.com/a' });
