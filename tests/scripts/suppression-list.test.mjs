// Tests the parser behind `sealpost suppress --file`, which imports addresses that must get no mail, from providers'
// exports or hand-written lists. tests/contract/command.test.mjs tests the import against the Worker.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readList } from '../../npm/suppress/list.ts';
import { ADDRESSES_MAX } from '../../npm/suppress/rows.ts';

/**
 * Parses a file, and summarises the result in one string: each entry as `local part:reason`, followed by the line or
 * item numbers that were skipped. For example, "a:bounced 3" means that a@x.example was read and line 3 was skipped.
 */
function parseSummary(content, fileName = 'list.csv', reason = undefined) {
  const { entries, leftOut } = readList(Buffer.from(content), fileName, reason);
  return [
    ...entries.map((entry) => `${entry.address.replace('@x.example', '')}:${entry.reason}`),
    ...leftOut.map(({ at }) => at),
  ].join(' ');
}

const [A, B, C, D] = [...'abcd'].map((letter) => `${letter}@x.example`);
/** A's row spans lines 2 and 3. B was refused temporarily (4.2.2) and C by policy (5.7.1), so neither is imported. */
const SENDGRID = `status,reason,email,created\n550,"Refused,\nask <${D}>",${A},1\n4.2.2,later,${B},1\n5.7.1,listed,${C},1`;
const sesPage = (EmailAddress, Reason, NextToken) =>
  JSON.stringify({ SuppressedDestinationSummaries: [{ EmailAddress, Reason }], NextToken }, null, 2);

/** `expected` is the result of `parseSummary`, and `reason` is the command's option `--reason`. */
const READABLE_FILES = [
  {
    title: 'Resend',
    content: `id,email,origin,source_id,created_at\n1,${A},bounce,,\n2,${B},complaint,,\n3,${C},manual,,`,
    expected: 'a:bounced b:complained c:manual',
  },
  // The missing next page is reported as a skipped item 2.
  {
    title: 'one page of several',
    content: JSON.stringify({ has_more: true, data: [{ email: A, origin: 'bounce', source_id: null }] }),
    expected: 'a:bounced 2',
  },
  {
    title: 'SES, two pages',
    content: sesPage(A, 'BOUNCE', 'next') + sesPage(B, 'COMPLAINT'),
    expected: 'a:bounced b:complained',
  },
  {
    title: 'SES as text',
    content: `SUPPRESSEDDESTINATIONSUMMARIES\t${A}\t2026-04-10T21:03:05Z\tCOMPLAINT`,
    expected: 'a:complained',
  },
  {
    title: 'SES as a table',
    content: `----\n| ListSuppressedDestinations |\n|| EmailAddress | Reason ||\n|+--+--+|\n|| ${A} | BOUNCE ||`,
    expected: 'a:bounced',
  },
  {
    title: 'Postmark',
    content: `Email Address,Suppression Reason,Origin\n${A},HardBounce,Recipient\nx,HardBounce,Recipient\n${B},ManualSuppression,Recipient\n${C},ManualSuppression,Customer`,
    expected: 'a:bounced b:unsubscribed c:manual 3',
  },
  {
    title: "Postmark's bounces",
    content: `From,Email,Type,Inactive,BouncedAt\n${D},${A},SpamComplaint,true,2026\n${D},${B},HardBounce,false,2026\n${D},${C},DnsError,true,2026`,
    expected: 'a:complained 3 4',
  },
  {
    title: "SendGrid's bounces",
    content: SENDGRID,
    expected: 'a:bounced 4 5',
    fileName: 'suppression_bounces (1).csv',
  },
  {
    title: 'a reply that proves a bounce',
    content: `status,reason,email\n5.1.1,gone,${A}\n550,no,${B}`,
    expected: 'a:bounced 3',
  },
  { title: "SendGrid's spam reports", content: `ip,email,created\n,${A},1`, expected: 'a:complained' },
  {
    title: "SendGrid's invalid addresses",
    content: `reason,email,created\nUnknown domain,${A},1`,
    expected: 'a:bounced',
    fileName: 'suppression_invalid_emails.csv',
  },
  {
    title: "Mailgun's bounces and unsubscribes",
    content: `address,code,error,created_at\n${A},550,no,\naddress,tags,created_at\n${B},*,`,
    expected: 'a:bounced b:unsubscribed',
  },
  {
    title: "Mailgun's complaints",
    content: `address,created_at\n${A},"Fri, 21 Oct 2026"`,
    expected: 'a:complained',
    fileName: 'complaints.csv',
  },
  {
    title: 'contacts',
    content: `email,first_name,unsubscribed\n${A},Hard,false\n${B},Bo,true`,
    expected: 'b:unsubscribed 2',
    fileName: 'list.csv',
    reason: 'bounced',
  },
  {
    title: 'activity',
    content: `from,to,last_event\n${D},${A},delivered\n${D},${B},bounced\n${D},${C},unheard_of`,
    expected: 'b:bounced 2 4',
    fileName: 'list.csv',
    reason: 'manual',
  },
  {
    title: 'a reply about the sender',
    content: `reason,email\n550 5.1.0 Sender address rejected: User unknown,${A}`,
    expected: '2',
  },
  {
    title: 'an unsubscription that was entered by hand',
    content: `email,source\n${A},manual`,
    expected: 'a:unsubscribed',
    fileName: 'unsubscribes.csv',
  },
  {
    title: 'bullets, and a reason within an address',
    content: `- spam.${A}\n2. b@bounce.example`,
    expected: 'spam.a:manual b@bounce.example:manual',
  },
  // Line 3 reactivates A, which also cancels line 1.
  { title: 'a reactivation', content: `${A},bounce\n${B},bounce\n${A},reactivated`, expected: 'b:bounced 3 1' },
  { title: 'senders only', content: `from,subject\n${A},Hello`, expected: '2', fileName: 'bounces.csv' },
  { title: 'a sender without a header', content: `${D},${A},bounce\n${B},550 5.1.1 <${C}>`, expected: 'b:bounced 1' },
  {
    title: 'a typed list',
    content: `# ours\n"L, Ada" <${A}>; Bo <${B}>\n\n mailto:${C}  O'${D}\n${A.toUpperCase()}\nask ${D} first`,
    expected: "a:manual b:manual c:manual o'd:manual 6",
  },
  { title: 'a title', content: `sep=;\nAccount;${D}\n\nName;E-Mail-Adresse\nL, Ada;${A}`, expected: 'a:manual 2' },
  {
    title: 'a stray quotation mark',
    content: `email,note\n${A},"x\n${B},y\n${C},"z"`,
    expected: 'b:manual c:manual 2',
  },
  { title: 'two stray quotation marks', content: `email,note\n${A},"x\n${B},y\n${C},z"`, expected: 'a:manual 3 4' },
  { title: 'Windows-1252', content: Buffer.from('a@bücher.example', 'latin1'), expected: 'a@bücher.example:manual' },
];
for (const { title, content, expected, fileName, reason } of READABLE_FILES)
  test(`reads ${title}`, () => assert.equal(parseSummary(content, fileName, reason), expected));

const REFUSED_FILES = [
  { title: 'blocks', content: SENDGRID, expectedError: /--reason/, fileName: 'suppression_blocks.csv' },
  { title: 'an export of an unknown kind', content: `address,created_at\n${A},1`, expectedError: /--reason/ },
  {
    title: 'an allowlist by its name',
    content: A,
    expectedError: /allowlist/,
    fileName: 'whitelists.csv',
    reason: 'manual',
  },
  {
    title: 'an allowlist by its columns',
    content: `address,domain\n${A},`,
    expectedError: /allowlist/,
    fileName: 'list.csv',
    reason: 'manual',
  },
  {
    title: 'an allowlist as JSON',
    content: JSON.stringify({ items: [{ value: A, reason: '', type: 'address', createdAt: '' }] }),
    expectedError: /allowlist/,
  },
  { title: 'a spreadsheet', content: 'PK\x03\x04\x14\0', expectedError: /save it as CSV/ },
  { title: 'an empty file', content: '\n', expectedError: /is empty/ },
  { title: 'a reason in a heading', content: `# Unsubscribed\n${A}`, expectedError: /--reason/ },
  { title: 'a reason in a note', content: `email,notes\n${A},unsubscribed by phone`, expectedError: /--reason/ },
  { title: 'half of a JSON file', content: `[{"email": "${A}"`, expectedError: /cut off/ },
  // These are an allowlist's columns, so parsing even one row would cause a different error.
  {
    title: 'too many rows before it reads one',
    content: `address,domain\n${'"a@b",\n'.repeat(ADDRESSES_MAX + 1)}`,
    expectedError: /more than 1,000,000/,
  },
  {
    title: 'too many addresses',
    content: `${'a@b '.repeat(1_000)}\n`.repeat(ADDRESSES_MAX / 1_000 + 1),
    expectedError: /more than 1,000,000/,
  },
];
for (const { title, content, expectedError, fileName, reason } of REFUSED_FILES)
  test(`refuses ${title}`, () => assert.throws(() => parseSummary(content, fileName, reason), expectedError));

test('with any delimiter, quoting and encoding, valid rows are read and broken ones are reported by line', () => {
  let seed = 1;
  // A Lehmer random number generator with a fixed seed, so every run tests the same cases.
  const pick = (...choices) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return choices[seed % choices.length];
  };
  for (let round = 0; round < 300; round += 1) {
    const delimiter = pick(',', ';', '\t');
    const quote = pick('', '"');
    const row = (...cells) => cells.map((cell) => quote + cell + quote).join(delimiter);
    const lines = [...pick([], ['Our list', '']), row('Email', 'Id', 'Reason', 'Note')];
    const good = [];
    const broken = [];
    for (let person = 0; person < 8; person += 1) {
      const reason = pick('bounced', 'complained');
      const start = row(`p${person}@x.example`, '', reason) + delimiter;
      // Two rows in five are broken, by an unclosed quotation mark or an invalid address.
      const brokenRow = pick('', '', '', `${start}"open`, row('nobody', '', reason, D));
      if (brokenRow) broken.push(lines.length + 1);
      else good.push(`p${person}:${reason}`);
      lines.push(...(brokenRow || start + pick('', 'né', D, '"two\nlines"', '5" disk', 'x\n')).split('\n'));
    }
    const text = lines.join(pick('\n', '\r\n', '\r'));
    const utf16 = () => Buffer.from(pick('', '\ufeff') + text, 'utf16le');
    const bytes = pick(text, `\ufeff${text}`, Buffer.from(text, 'latin1'), utf16(), utf16().swap16());
    assert.equal(parseSummary(bytes), [...good, ...broken].join(' '), JSON.stringify(text));
  }
});

test("the dashboard's export gives only those whom Sealpost suppresses, whatever its name and --reason say", () => {
  const header =
    'id,since,family,state,cause,to,cc,bcc,left_out,subject,recipient_states,bounce_type,recipient_bounce_types,suppressions';
  const mail = (state, cause, to, cc = '', type = '', suppressions = '') => [
    ...['ntc_0123456789abcdef', '2026-01-05T10:00:00Z', 'emails', state, cause],
    ...[to, cc, '', '', 'Spam', '', type, '', suppressions],
  ];
  const rows = [
    header.split(','),
    mail('sent', 'accepted', ''),
    mail('bounced', 'accepted', A, '', 'mailbox_full'),
    mail('bounced', 'accepted', A, B, 'permanent', `bounced: ${B}`),
    mail('complained', 'accepted', A, B),
    mail('suppressed', 'recipient_limit', A),
    mail('complained', 'accepted', `'-${C}`, '', '', `complained: -${C}`),
    mail('failed', 'recipient_unknown', D, '', 'permanent', `bounced: ${D}`),
  ];
  const asWritten = (cells) => `"${cells.join('","')}"`;
  for (const line of [asWritten, (cells) => cells.join(';'), (cells) => cells.toReversed().join('\t')]) {
    const read = (width) =>
      parseSummary(rows.map((cells) => line(cells.slice(0, width))).join('\r\n'), 'bounces.csv', 'bounced');
    assert.equal(read(14), 'b:bounced -c:complained d:bounced 2 3 5 6');
    // The columns of release 0.7.0, and those without `cc`.
    assert.equal(read(11), '-c:complained d:bounced 2 3 4 5 6');
    assert.equal(read(6), '2 3 4 5 6 7 8');
  }
  assert.equal(parseSummary(rows.slice(1).map(asWritten).join('\n')), '1 2 3 4 5 6 7');
});
