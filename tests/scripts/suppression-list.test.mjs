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

/** Columns: the title, the file's content, the expected summary, and optionally the file name and `--reason`. */
const READABLE_FILES = [
  [
    'Resend',
    `id,email,origin,source_id,created_at\n1,${A},bounce,,\n2,${B},complaint,,\n3,${C},manual,,`,
    'a:bounced b:complained c:manual',
  ],
  // The missing next page is reported as a skipped item 2.
  [
    'one page of several',
    JSON.stringify({ has_more: true, data: [{ email: A, origin: 'bounce', source_id: null }] }),
    'a:bounced 2',
  ],
  ['SES, two pages', sesPage(A, 'BOUNCE', 'next') + sesPage(B, 'COMPLAINT'), 'a:bounced b:complained'],
  ['SES as text', `SUPPRESSEDDESTINATIONSUMMARIES\t${A}\t2026-04-10T21:03:05Z\tCOMPLAINT`, 'a:complained'],
  [
    'SES as a table',
    `----\n| ListSuppressedDestinations |\n|| EmailAddress | Reason ||\n|+--+--+|\n|| ${A} | BOUNCE ||`,
    'a:bounced',
  ],
  [
    'Postmark',
    `Email Address,Suppression Reason,Origin\n${A},HardBounce,Recipient\nx,HardBounce,Recipient\n${B},ManualSuppression,Recipient\n${C},ManualSuppression,Customer`,
    'a:bounced b:unsubscribed c:manual 3',
  ],
  [
    "Postmark's bounces",
    `From,Email,Type,Inactive,BouncedAt\n${D},${A},SpamComplaint,true,2026\n${D},${B},HardBounce,false,2026\n${D},${C},DnsError,true,2026`,
    'a:complained 3 4',
  ],
  ["SendGrid's bounces", SENDGRID, 'a:bounced 4 5', 'suppression_bounces (1).csv'],
  ['a reply that proves a bounce', `status,reason,email\n5.1.1,gone,${A}\n550,no,${B}`, 'a:bounced 3'],
  ["SendGrid's spam reports", `ip,email,created\n,${A},1`, 'a:complained'],
  [
    "SendGrid's invalid addresses",
    `reason,email,created\nUnknown domain,${A},1`,
    'a:bounced',
    'suppression_invalid_emails.csv',
  ],
  [
    "Mailgun's bounces and unsubscribes",
    `address,code,error,created_at\n${A},550,no,\naddress,tags,created_at\n${B},*,`,
    'a:bounced b:unsubscribed',
  ],
  ["Mailgun's complaints", `address,created_at\n${A},"Fri, 21 Oct 2026"`, 'a:complained', 'complaints.csv'],
  [
    'contacts',
    `email,first_name,unsubscribed\n${A},Hard,false\n${B},Bo,true`,
    'b:unsubscribed 2',
    'list.csv',
    'bounced',
  ],
  [
    'activity',
    `from,to,last_event\n${D},${A},delivered\n${D},${B},bounced\n${D},${C},unheard_of`,
    'b:bounced 2 4',
    'list.csv',
    'manual',
  ],
  ['a reply about the sender', `reason,email\n550 5.1.0 Sender address rejected: User unknown,${A}`, '2'],
  ['an unsubscription that was entered by hand', `email,source\n${A},manual`, 'a:unsubscribed', 'unsubscribes.csv'],
  [
    'bullets, and a reason within an address',
    `- spam.${A}\n2. b@bounce.example`,
    'spam.a:manual b@bounce.example:manual',
  ],
  // Line 3 reactivates A, which also cancels line 1.
  ['a reactivation', `${A},bounce\n${B},bounce\n${A},reactivated`, 'b:bounced 3 1'],
  ['senders only', `from,subject\n${A},Hello`, '2', 'bounces.csv'],
  ['a sender without a header', `${D},${A},bounce\n${B},550 5.1.1 <${C}>`, 'b:bounced 1'],
  [
    'a typed list',
    `# ours\n"L, Ada" <${A}>; Bo <${B}>\n\n mailto:${C}  O'${D}\n${A.toUpperCase()}\nask ${D} first`,
    "a:manual b:manual c:manual o'd:manual 6",
  ],
  ['a title', `sep=;\nAccount;${D}\n\nName;E-Mail-Adresse\nL, Ada;${A}`, 'a:manual 2'],
  ['a stray quotation mark', `email,note\n${A},"x\n${B},y\n${C},"z"`, 'b:manual c:manual 2'],
  ['two stray quotation marks', `email,note\n${A},"x\n${B},y\n${C},z"`, 'a:manual 3 4'],
  ['Windows-1252', Buffer.from('a@bücher.example', 'latin1'), 'a@bücher.example:manual'],
];
for (const [title, content, expected, fileName, reason] of READABLE_FILES)
  test(`reads ${title}`, () => assert.equal(parseSummary(content, fileName, reason), expected));

/** Columns: the title, the file's content, the expected error, and optionally the file name and `--reason`. */
const REFUSED_FILES = [
  ['blocks', SENDGRID, /--reason/, 'suppression_blocks.csv'],
  ['an export of an unknown kind', `address,created_at\n${A},1`, /--reason/],
  ['an allowlist by its name', A, /allowlist/, 'whitelists.csv', 'manual'],
  ['an allowlist by its columns', `address,domain\n${A},`, /allowlist/, 'list.csv', 'manual'],
  [
    'an allowlist as JSON',
    JSON.stringify({ items: [{ value: A, reason: '', type: 'address', createdAt: '' }] }),
    /allowlist/,
  ],
  ['a spreadsheet', 'PK\x03\x04\x14\0', /save it as CSV/],
  ['an empty file', '\n', /is empty/],
  ['a reason in a heading', `# Unsubscribed\n${A}`, /--reason/],
  ['a reason in a note', `email,notes\n${A},unsubscribed by phone`, /--reason/],
  ['half of a JSON file', `[{"email": "${A}"`, /cut off/],
  // These are an allowlist's columns, so parsing even one row would cause a different error.
  [
    'too many rows before it reads one',
    `address,domain\n${'"a@b",\n'.repeat(ADDRESSES_MAX + 1)}`,
    /more than 1,000,000/,
  ],
  ['too many addresses', `${'a@b '.repeat(1_000)}\n`.repeat(ADDRESSES_MAX / 1_000 + 1), /more than 1,000,000/],
];
for (const [title, content, expectedError, fileName, reason] of REFUSED_FILES)
  test(`refuses ${title}`, () => assert.throws(() => parseSummary(content, fileName, reason), expectedError));

test('with any delimiter, quoting and encoding, valid rows are read and broken ones are reported by line', () => {
  let seed = 1;
  // A Lehmer random number generator with a fixed seed, so every run tests the same cases.
  const pick = (...choices) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return choices[seed % choices.length];
  };
  for (let round = 0; round < 300; round += 1) {
    const [delimiter, quote] = [pick(',', ';', '\t'), pick('', '"')];
    const row = (...cells) => cells.map((cell) => quote + cell + quote).join(delimiter);
    const [lines, good, broken] = [[...pick([], ['Our list', '']), row('Email', 'Id', 'Reason', 'Note')], [], []];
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
