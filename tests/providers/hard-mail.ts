// Test mails full of MIME and SMTP pitfalls: non-ASCII headers, leading dots, bare line ends and very long lines.
// `assertParsesAs` checks that two independent parsers, mailparser and postal-mime, recover the submitted mail.
import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { simpleParser } from 'mailparser';
import PostalMime, { decodeWords } from 'postal-mime';

interface File {
  filename: string;
  contentType: string;
  content: Buffer;
  contentId?: string;
}

/** The longest line that RFC 5322 allows. */
const LINE_BYTES_MAX = 998;

const CALENDAR =
  'BEGIN:VCALENDAR\r\nVERSION:2.0\r\nMETHOD:REQUEST\r\nBEGIN:VEVENT\r\nUID:1\r\nSUMMARY:Grüße\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n';

export const FILES: File[] = [
  { filename: 'logo.png', contentType: 'image/png', content: randomBytes(100), contentId: 'logo' },
  { filename: 'invite.ics', contentType: 'text/calendar; method=REQUEST', content: Buffer.from(CALENDAR) },
  {
    filename: 'Счёт; "май" 100%.txt',
    contentType: 'text/plain',
    content: Buffer.from('bare\nends\rstay\r\n.\r\nin a file'),
  },
  // The smallest possible file, because the API refuses an empty one.
  { filename: 'קטן.pdf', contentType: 'application/pdf', content: Buffer.alloc(1) },
  // Large enough to be stored in R2. The size is not a multiple of 3, so its base64 needs padding.
  { filename: `${'請求書'.repeat(20)}.pdf`, contentType: 'application/pdf', content: randomBytes(700_001) },
];

export const TRICKY_MAIL = {
  to: [
    { email: 'yamada@example.org', name: '山田 太郎' },
    { email: 'ada@example.org', name: 'Lovelace, Ada "the first"' },
  ],
  cc: [{ email: 'layla@example.org', name: 'ليلى' }],
  bcc: [{ email: 'hidden@example.org', name: 'Hidden' }],
  content: {
    from: { email: 'mail@sealpost.example', name: 'Jürgen Größe' },
    replyTo: [{ email: 'help@example.org', name: 'Поддержка' }],
    subject: 'Grüße, Привет, こんにちは, مرحبا, नमस्ते 🎉 and enough words after them to be folded more than once',
    text: `.first\r\n.\r\n..two\nbare LF\n.\nbare CR\r.\rspace at the end \n${'x'.repeat(5_000)}\n${'ü'.repeat(5_000)}\n=41 last`,
    html: `<p>Grüße <img src="cid:logo"></p>\n.\n<p>${'y'.repeat(5_000)}</p>`,
    headers: { 'X-Long': 'h'.repeat(LINE_BYTES_MAX) },
  },
  attachments: FILES.map((file) => ({ ...file, content: file.content.toString('base64') })),
};

/** A long subject and body in plain ASCII, which an encoder might wrongly write without folding or encoding. */
export const LONG_LINES_MAIL = {
  ...TRICKY_MAIL,
  content: {
    ...TRICKY_MAIL.content,
    subject: 's'.repeat(LINE_BYTES_MAX),
    text: '.first\n.\n..two\r.\rlast',
    html: `<p>${'y'.repeat(5_000)}</p>`,
  },
  attachments: undefined,
};

/** Splits a text for comparison, ignoring the kind of line end and any trailing ones. */
export const splitLines = (text: string): string[] => text.replace(/[\r\n]+$/, '').split(/\r\n|\r|\n/);

/** Summarises a file for comparison. A calendar's line ends are normalised, because postal-mime rewrites them. */
export function fileSummary({ filename, contentType, content, contentId }: File) {
  const type = contentType.split(';')[0];
  const bytes = type === 'text/calendar' ? splitLines(content.toString()).join('\n') : content;
  return {
    filename,
    type,
    contentId: contentId?.replace(/^<|>$/g, ''),
    sha256: createHash('sha256').update(bytes).digest('hex'),
  };
}

const mailboxes = (list: { name: string; address?: string }[] = []) =>
  list.map(({ name, address }) => ({ email: address, name }));

async function parseWithMailparser(raw: Buffer) {
  const parsed = await simpleParser(raw, { keepCidLinks: true });
  const files: (File & { related?: boolean; headers: Map<string, { params: { method?: string } }> })[] =
    parsed.attachments;
  assert.ok(
    files.every(({ contentId, related }) => !contentId || related),
    'an inline image is in multipart/related',
  );
  return {
    mailboxes: [parsed.from, parsed.to, parsed.cc, parsed.replyTo].map((header) => mailboxes(header?.value)),
    subject: parsed.subject,
    bodies: [parsed.text, parsed.html].map(splitLines),
    header: decodeWords(parsed.headers.get('x-long')),
    files: files.map(fileSummary),
    methods: files.flatMap(({ headers }) => headers.get('content-type')?.params.method ?? []),
  };
}

async function parseWithPostalMime(raw: Buffer) {
  const parsed = await PostalMime.parse(raw);
  return {
    mailboxes: [parsed.from && [parsed.from], parsed.to, parsed.cc, parsed.replyTo].map(mailboxes),
    subject: parsed.subject,
    bodies: [parsed.text ?? '', parsed.html ?? ''].map(splitLines),
    header: decodeWords(parsed.headers.find(({ key }) => key === 'x-long')?.value ?? ''),
    files: parsed.attachments.map(({ filename, mimeType, content, contentId }) =>
      fileSummary({
        filename: filename ?? '',
        contentType: mimeType,
        content: Buffer.from(content as ArrayBuffer),
        contentId,
      }),
    ),
    methods: parsed.attachments.flatMap(({ method }) => method ?? []),
  };
}

export async function assertParsesAs(
  raw: Buffer,
  { to, cc, content, attachments = [] }: typeof TRICKY_MAIL | typeof LONG_LINES_MAIL,
) {
  const wire = raw.toString('latin1');
  const isBad = (line: string) => line.length > LINE_BYTES_MAX || /[^\t -~]/.test(line);
  assert.deepEqual(wire.split('\r\n').filter(isBad), [], 'every line is short, ASCII and ends with CRLF');
  // The blind copy's recipient must not appear in the message.
  assert.doesNotMatch(wire, /^bcc:|hidden@/im);
  assert.match(wire, /^Date: \w{3}, \d+ \w{3} \d{4} /m);
  const expected = {
    mailboxes: [[content.from], to, cc, content.replyTo],
    subject: content.subject,
    bodies: [content.text, content.html].map(splitLines),
    header: content.headers['X-Long'],
    files: attachments.map((file) => fileSummary({ ...file, content: Buffer.from(file.content, 'base64') })),
    // The calendar attachment must keep the `method` of its content type.
    methods: attachments.length > 0 ? ['REQUEST'] : [],
  };
  assert.deepEqual(await parseWithMailparser(raw), expected);
  assert.deepEqual(await parseWithPostalMime(raw), expected);
}
