// Tests the parser behind `sealpost suppress --file`, which imports addresses that must get no mail, from providers'
// exports or hand-written lists. tests/contract/command.test.mjs tests the import against the Worker.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { linesWithout, readAddresses } from '../../npm/suppress/addresses.ts';
import { csvOf, endOfPassingBounce } from '../../npm/suppress/limits.ts';
import { keyOf, readList } from '../../npm/suppress/list.ts';
import { ADDRESSES_MAX } from '../../npm/suppress/rows.ts';

/**
 * Stands in for the Worker's reader of replies, because these tests run without Wasm. src/provider/blame/tests.rs tests
 * the reader, and tests/contract/command.test.mjs that the command uses it.
 */
function readReply(text) {
  const verdicts = {
    sender: /DMARC|Sender address|listed|spam|too many|blocked|header/i,
    full: /over quota/i,
    temporary: /4\.2\.2|ticket 451/,
    dead: /5\.1\.1|user unknown|no longer|unknown domain/i,
  };
  const verdict = Object.keys(verdicts).find((name) => verdicts[name].test(text)) ?? 'other';
  return { verdict, hasCode: /^[45]\d\d\b|[45]\.\d\.\d/.test(text) };
}

/** A Lehmer random number generator with a fixed seed, so every run tests the same cases. */
function picker() {
  let seed = 1;
  return (...choices) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return choices[seed % choices.length];
  };
}

/**
 * Parses a file, and summarises the result in one string: each entry as `local part:reason` with any limits, followed
 * by the line or item numbers that were skipped. For example, "a:bounced 3" means that a@x.example was read and line 3 was skipped.
 */
function parseSummary(content, fileName = 'list.csv', reason = undefined) {
  const { entries, leftOut } = readList(Buffer.from(content), fileName, reason, readReply);
  return [
    ...entries.map(({ at, address, passingSince, ...rest }) =>
      [address.replace('@x.example', ''), ...Object.values(rest), ...(passingSince ? ['week'] : [])].join(':'),
    ),
    ...leftOut.map(({ at }) => at),
  ].join(' ');
}

const [A, B, C, D] = [...'abcd'].map((letter) => `${letter}@x.example`);
/** A's row spans lines 2 and 3. B was refused temporarily (4.2.2) and C by policy (5.7.1), so neither is imported. */
const SENDGRID = `status,reason,email,created\n550,"Refused,\nask <${D}>",${A},1\n4.2.2,later,${B},1\n5.7.1,listed,${C},1`;
const EXPORT_HEADER = 'email,reason,family,until,suppression_type';
const END = '2026-01-08T10:00:00.000Z';
const brevo = (email, code, message) => ({ email, senderEmail: D, reason: { code, message }, blockedAt: END });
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
    expected: 'a:bounced:week 4 5',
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
    content: `address,code,error,created_at\n${A},550,no,\n${C},550,,\naddress,tags,created_at\n${B},*,`,
    expected: 'a:bounced:week c:bounced b:unsubscribed',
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
    title: 'hard bounces, unless their reply blames the sender or is soft',
    content: `email,type,details\n${A},HardBounce,550 DMARC failure\n${B},HardBounce,Blocked as spam\n${C},HardBounce,550 No\n${D},HardBounce,Over quota`,
    expected: 'c:bounced:week d:bounced:week 2 3',
  },
  {
    title: 'a reply that mentions unsubscribing',
    content: `email,reason\n${A},550 DMARC: let people unsubscribe\n${B},No List-Unsubscribe header\n${C},550 No`,
    expected: 'c:bounced:week 2 3',
    reason: 'bounced',
  },
  {
    title: "people's reasons for leaving, which are no replies",
    content: `email,reason\n${A},Too many emails\n${B},Address no longer used\n${C},550 5.1.1 No`,
    expected: 'a:unsubscribed b:unsubscribed c:bounced',
    fileName: 'unsubscribes.csv',
  },
  {
    title: "an operator's reasons, which are no replies",
    content: `email,reason\n${A},A spammer\n${B},See ticket 451\n${C},550 DMARC failure\n${D},Over quota`,
    expected: 'a:manual b:manual 4 5',
    reason: 'manual',
  },
  { title: 'a reply that looks like a name', content: `${A},User unknown <${B}>`, expected: 'a:bounced' },
  {
    title: "Brevo's nested reasons",
    content: JSON.stringify({
      contacts: [
        brevo(A, 'unsubscribedViaEmail'),
        brevo(B, 'contactFlaggedAsSpam', 'Flagged the email as spam'),
        brevo(C, 'adminBlocked', 'Blocked by an admin'),
        brevo(D, 'hardBounce'),
      ],
      count: 5,
    }),
    expected: 'a:unsubscribed b:complained c:manual d:bounced 5',
    reason: 'bounced',
  },
  {
    title: "Mailchimp's unsubscribers, with columns of the team's own",
    content: `Email Address,State,Type,UNSUB_TIME,UNSUB_REASON\n${A},OR,Donor,2026-01-05,\n${B},Oregon,,,No longer interested\n${C},WA,,2026-01-05,SPAM`,
    expected: 'a:unsubscribed b:unsubscribed c:complained',
    reason: 'bounced',
  },
  {
    title: 'a state that is a place, or may not be one',
    content: `email,state\n${A},OR\n${B},queued\nemail,state,reason,city\n${C},Ohio,,Kent`,
    expected: 'a:bounced c:bounced 3',
    reason: 'bounced',
  },
  {
    title: 'unsubscribers in other words, whatever --reason says',
    content: [
      `email,severity,reason\n${A},permanent,suppress-unsubscribe`,
      `email,source,unsubscribed\n${B},manual,true`,
      `email,notes,id\n${C},opted out by phone,1`,
      `address,tags,created_at\n${D},*,`,
    ].join('\n'),
    expected: 'a:unsubscribed b:unsubscribed c:unsubscribed d:unsubscribed',
    reason: 'manual',
  },
  {
    title: 'a list of unsubscribers by its name, whatever --reason says',
    content: `email,created\n${A},1767600000\nemail,type\n${B},permanent\n${C},hard bounce`,
    expected: 'a:unsubscribed b:unsubscribed c:bounced',
    fileName: 'suppression_unsubscribes.csv',
    reason: 'bounced',
  },
  {
    title: "a row's status beside the date of an unsubscription",
    content: `email,status,unsubscribe_date\n${A},,0000-00-00 00:00:00\n${B},confirmed,2024-01-05\n${C},bounced,2024-01-05`,
    expected: 'c:bounced 2 3',
  },
  {
    title: 'a subject or a source that mentions unsubscribing',
    content: `email,subject,source\n${A},You have been unsubscribed,\n${B},,opt-out popup`,
    expected: 'a:bounced b:bounced',
    fileName: 'bounces.csv',
  },
  {
    title: 'what only resembles an unsubscription',
    content: `email,status,unsubscribe_url\n${A},not_unsubscribed,\nunsubscribe.${B},,https://x.example/unsubscribe/1234`,
    expected: 'unsubscribe.b:bounced 2',
    reason: 'bounced',
  },
  {
    title: 'a table with families and ends',
    content: `email,reason,family,end\n${A},bounced,,2026-01-08 10:00\n${B},unsubscribed,*,\n${C},manual,news,2026-01-08T11:00:00+0100\n${D},manual,,2026-02-31\n${D},manual,,1/8/2026\n${D},manual,a b,`,
    expected: `a:bounced:${END} b:unsubscribed c:manual:${END}:news 5 6 7`,
  },
  {
    title: 'damaged lines of our export',
    content: `${EXPORT_HEADER}\n${A},bounced,,,no_exception\n${B},bounced,*,,except_requested\n${C},bounced,*\n${D},gone,*,,no_exception`,
    expected: '2 3 4 5',
    reason: 'bounced',
  },
  { title: 'our export without its header', content: `${A},bounced,*,${END},no_exception`, expected: '1' },
  {
    title: 'our export without its ends',
    content: `email,reason,family,suppression_type\n${A},bounced,*,no_exception`,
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
    title: 'a title that looks like a header',
    content: `Suppressed emails\nExported by ${D}\n\nEmail,Reason\n${A},bounce`,
    expected: 'a:bounced 2',
  },
  {
    title: 'a title with another delimiter',
    content: `Our list, current status\nEmail;Reason;Name\n${A};complaint;L, Ada, Dr`,
    expected: 'a:complained',
  },
  {
    title: 'pages of one column',
    content: `Email\n${A}\nEmail\n${B}`,
    expected: 'a:manual b:manual',
  },
  {
    title: 'JSON pages, with brackets in a text and a byte order mark',
    content: `[{"email":"${A}","family":"a\\"] [b"}]\n\ufeff[{"email":"${B}"}] {"email":"${C}"}`,
    expected: 'b:manual c:manual 1',
    reason: 'manual',
  },
  {
    title: 'no line that a stray quotation mark joins to another',
    content: `email,note\n${A},"x\n${B},y\n${C},"z"\n${D},`,
    expected: 'd:manual 2 3 4',
  },
  // As one record, this would give A the reason of C.
  {
    title: 'no line between two stray quotation marks',
    content: `email,note,type\n${A},"x,delivered\n${B},y,bounce\n${C},z",bounce\n${D},,bounce`,
    expected: 'd:bounced 2 3 4',
  },
  {
    title: 'no line between two stray quotation marks, if it has only an address',
    content: `email,note\n${A},"x\n${B}\n${C}"\n${D},y`,
    expected: 'd:manual 2 3 4',
  },
  {
    title: 'no line between the quotation marks of two comments',
    content: `${A}\n# he said, "stop\n${B}\n# done"\n${D}`,
    expected: 'a:manual d:manual 2 3 4',
    reason: 'manual',
  },
  {
    title: 'a note that spans lines, with its own address and that of a sender',
    content: `email,note\n${A},"Failed for\n${A}\nFrom: Acme <${B}>"`,
    expected: 'a:manual',
  },
  {
    title: "Excel's line for the delimiter above a plain list",
    content: `sep=;\n${A}`,
    expected: 'a:manual',
    reason: 'manual',
  },
  ...['', ';;;'].map((padding) => ({
    title: `a title with column names above the header "Email${padding}"`,
    content: `From;01.01.2026;To;01.02.2026\nEmail${padding}\n${A}${padding}`,
    expected: 'a:manual',
    reason: 'manual',
  })),
  ...['From;01.01.2026;To;01.02.2026', 'Status;Bounced;Type;Hard'].map((title) => ({
    title: `the title "${title}" above a header with fewer known names`,
    content: `${title}\nCompany;Email\n"Lee; Ann";${A}`,
    expected: 'a:manual',
    reason: 'manual',
  })),
  ...['', ','].map((padding) => ({
    title: `the statuses of both pages below the subheading "Bounced emails${padding}"`,
    content: `Email,Status\nBounced emails${padding}\n${A},bounced\n${B},delivered\nEmail,Status\n${C},bounced`,
    expected: 'a:bounced c:bounced 2 4',
    reason: 'manual',
  })),
  {
    title: 'nobody if only the title names a column of addresses',
    content: `Suppressed emails,\nWork Email,Status\n${A},bounced\n${B},delivered`,
    expected: '3 4',
    reason: 'manual',
  },
  {
    title: 'a table below a title, whose first row has its address in its second line',
    content: `Suppressed emails\nNote,Email\n"ask ${D}\nlater",${A}\nx,${B}`,
    expected: 'a:manual b:manual',
    reason: 'manual',
  },
  {
    title: 'a note that begins with a quotation and spans lines',
    content: `email,note\n${A},"""Stop"", she said,\ntwice"`,
    expected: 'a:manual',
  },
  {
    title: "Windows-1252's accents in a header, a name and a reason",
    content: Buffer.from(`Empfänger;Name;Grund\n${A};Jörg;Désabonné`, 'latin1'),
    expected: 'a:unsubscribed',
    reason: 'bounced',
  },
];
for (const { title, content, expected, fileName, reason } of READABLE_FILES)
  test(`reads ${title}`, () => assert.equal(parseSummary(content, fileName, reason), expected));

test("a bounce that may pass blocks for a week from its date or its file's, and is no part of the import's id", () => {
  const read = (...rows) =>
    readList(Buffer.from(`email,reason,created\n${rows.join('\n')}`), 'bounces.csv', undefined, readReply).entries;
  const denied = (created) => `${A},554 5.7.1 Relay access denied,"${created}"`;
  for (const created of ['1767268800', '2026-01-01T12:00:00Z', 'Thu, 01 Jan 2026 12:00:00 UTC'])
    assert.equal(endOfPassingBounce(read(denied(created))[0], Date.parse(END)), '2026-01-08T12:00:00.000Z', created);
  const [undated] = read(denied('04/05/2026'));
  assert.equal(endOfPassingBounce(undated, Date.parse(END)), '2026-01-15T10:00:00.000Z');
  const [dead] = read(denied(''), `${A},550 5.1.1 User unknown,`, denied(''));
  assert.deepEqual([dead.passingSince, keyOf(dead)], [undefined, keyOf(undated)]);
  assert.equal(parseSummary(`${A},Ada Lovelace,2026-01-01`, 'bounces.csv'), 'a:bounced');
});

test('an unknown column that seems to say who subscribes is named, unless each row has its own reason', () => {
  for (const [columns, first, second, expected] of [
    ['subscribed_to_emails', 'true', 'false', 'subscribed_to_emails'],
    ['Accepts Email Marketing', 'no', 'no', 'Accepts Email Marketing'],
    ['Newsletter', 'x', '', 'Newsletter'],
    ['Do not email', '1', '0', 'Do not email'],
    ['List A', 'SUBSCRIBED', 'NEVER_SUBSCRIBED', 'List A'],
    ['Unsubscribed from all email', 'true', 'false', 'Unsubscribed from all email'],
    ['email_unsubscribed_at', '2026-01-05', '', 'email_unsubscribed_at'],
    ['emailBlacklisted', 'false', 'true', 'emailBlacklisted'],
    ['enabled', 'ja', 'nein', 'enabled'],
    ['subscribed_at', '2026-01-05', '', 'subscribed_at'],
    ['subscription', 'active', 'cancelled', 'subscription'],
    ['subscriber_id', '1', '2', undefined],
    ['is_admin', 'true', 'false', undefined],
    ['OPTIN_TIME', '2026-01-05', '2026-01-06', undefined],
    ['subscribed', 'true', 'false', undefined],
    ['reason,newsletter', 'unsubscribed,yes', 'unsubscribed,no', undefined],
  ]) {
    const content = Buffer.from(`email,${columns}\n${A},${first}\n${B},${second}`);
    assert.equal(readList(content, 'users.csv', 'unsubscribed', readReply).doubtfulColumn, expected, columns);
  }
});

test('a renamed column is read in each spelling of yes and no', () => {
  for (const [yes, no] of [
    ['ja', 'nein'],
    ['WAHR', 'FALSCH'],
    ['on', 'off'],
    ['granted', 'denied'],
  ]) {
    assert.equal(
      parseSummary(`email,subscribed\n${A},${yes}\n${B},${no}`, 'a.csv', 'unsubscribed'),
      'b:unsubscribed 2',
    );
    assert.equal(parseSummary(`email,unsubscribed\n${A},${yes}\n${B},${no}`), 'a:unsubscribed 3');
  }
  assert.equal(parseSummary(`email,status\n${A},SUBSCRIBED\n${B},UNSUBSCRIBED`), 'b:unsubscribed 2');
});

test('an export finds an address in a log line or a URL', () => {
  for (const line of [
    `user=7 email=${A}`,
    `GET /u?id=7&to=${A}&x=1`,
    `to=<${A}>`,
    '?email=a%40x.example',
    `/users/${A}/edit`,
    `a=${B}&b=${A}`,
  ])
    assert.ok(readAddresses(Buffer.from(line)).distinct.includes(A), line);
  assert.ok(readAddresses(Buffer.from('email=a=b@x.example')).distinct.includes('a=b@x.example'));
});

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
  { title: 'UTF-16', content: Buffer.from(`\ufeff${A}`, 'utf16le'), expectedError: /UTF-16.*save it as CSV in UTF-8/ },
  {
    title: 'a quotation mark that is never closed',
    content: `Our list\nemail,note\n${A},"two\nlines"\n\n${B},"x\n${C},y`,
    expectedError: /quotation mark in line 6 is never closed/,
  },
  {
    title: 'two tables with different delimiters',
    content: `email,reason\n${A},bounce\nfrom;to\n${D};${B}`,
    expectedError: /line 3 has another delimiter/,
  },
  { title: 'an empty file', content: '\n', expectedError: /is empty/ },
  { title: 'a reason in a heading', content: `# Unsubscribed\n${A}`, expectedError: /--reason/ },
  { title: 'a reason in a note', content: `email,notes\n${A},unsubscribed by phone`, expectedError: /--reason/ },
  { title: 'JSON below a command', content: `$ aws sesv2\n${sesPage(A, 'BOUNCE')}`, expectedError: /Line 3 is JSON/ },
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

test('with any delimiter, quoting, title and pages, valid rows are read and broken ones are reported by line', () => {
  const pick = picker();
  for (let round = 0; round < 300; round += 1) {
    const delimiter = pick(',', ';', '\t');
    const quote = pick('', '"');
    const row = (...cells) => cells.map((cell) => quote + cell + quote).join(delimiter);
    const header = row('Email', 'Id', 'Note', 'Reason');
    const lines = [...pick([], ['Our list', ''], ['Ours; January, 2026'], [row('Emails', '', '', '')]), header];
    const otherDelimiters = 'a, b, c; d; e | f'.replaceAll(delimiter, '');
    const good = [];
    const broken = [];
    for (let person = 0; person < 8; person += 1) {
      lines.push(...pick([], [], [''], [row('', '', '', '')], [header]));
      const reason = pick('bounced', 'complained');
      const isBroken = pick(false, false, true);
      if (isBroken) broken.push(lines.length + 1);
      else good.push(`p${person}:${reason}`);
      const note = pick('', 'né', D, '"two\nlines"', '5" disk', otherDelimiters);
      const cells = [row(isBroken ? 'nobody' : `p${person}@x.example`, ''), note, row(reason)];
      lines.push(...cells.join(delimiter).split('\n'));
    }
    const text = lines.join(pick('\n', '\r\n', '\r'));
    const bytes = pick(text, `\ufeff${text}`, Buffer.from(text, 'latin1'));
    assert.equal(parseSummary(bytes), [...good, ...broken].join(' '), JSON.stringify(text));
  }
});

test('whatever stray quotation marks a file has, each row is read rightly or named, or the file is refused', () => {
  const pick = picker();
  const outcomes = new Set();
  for (let round = 0; round < 1_000; round += 1) {
    const delimiter = pick(',', ';', '\t');
    const note = () => pick('', '', 'x', '"x"', '"open', 'shut"', '"');
    const people = Array.from({ length: 5 }, (_, person) => [`p${person}@x.example`, pick('bounced', 'complained')]);
    const rows = [['Name', 'Email', 'Note', 'Reason'], ...people.map(([to, reason]) => [note(), to, note(), reason])];
    const text = rows.map((cells) => cells.join(delimiter)).join('\n');
    let list;
    try {
      list = readList(Buffer.from(text), 'list.csv', undefined, readReply);
    } catch (error) {
      assert.match(error.message, /quotation mark in line [2-6] is never closed/, text);
      outcomes.add('refused');
      continue;
    }
    for (const { at, address, reason } of list.entries) assert.deepEqual([address, reason], people[at - 2], text);
    assert.deepEqual([...list.entries, ...list.leftOut].map(({ at }) => at).sort(), [2, 3, 4, 5, 6], text);
    outcomes.add(list.leftOut.length > 0 ? 'named' : 'read');
  }
  assert.equal(outcomes.size, 3);
});

test('an address that is not in UTF-8 is named, in an import and in an export', () => {
  const bytes = Buffer.from(`email,name\n${A},Jörg\nb@bücher.example,${D}`, 'latin1');
  const { entries, leftOut } = readList(bytes, 'list.csv', undefined, readReply);
  const addresses = readAddresses(bytes);
  assert.deepEqual([entries.map(({ address }) => address), addresses.distinct], [[A], [A, D]]);
  const named = [{ at: 3, why: 'an address has a character that is not in UTF-8: save the file as "CSV UTF-8"' }];
  assert.deepEqual([leftOut, linesWithout(addresses, new Set())], [named, named]);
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
    // Without the column `suppressions`, no state is proof.
    assert.equal(read(13), '2 3 4 5 6 7 8');
    assert.equal(read(6), '2 3 4 5 6 7 8');
  }
  assert.equal(parseSummary(rows.slice(1).map(asWritten).join('\n')), '1 2 3 4 5 6 7');
});

test('our export has no formula, and is read back as it was written, whatever its name and --reason say', () => {
  const pick = picker();
  for (let round = 0; round < 300; round += 1) {
    const lines = Array.from({ length: 6 }, (_, person) => {
      const reason = pick('unsubscribed', 'complained', 'bounced', 'manual');
      const family = pick('*', '*', 'news', 'emails', 'spam');
      const address = `${pick('', '', ...`=+-'#|{`, '//', 'unsub')}p${person}${pick('', "'s", '|')}@${pick('x', 'bücher')}.example`;
      const sparesRequested = reason === 'complained' && family === '*' && pick(true, false);
      return { address, reason, family, until: pick(null, END), sparesRequested };
    });
    const csv = csvOf(lines);
    assert.doesNotMatch(csv, /(^|[,;])[=+@-]/m);
    const saved = csv.replaceAll(',', pick(',', ';', '\t'));
    const [name, reason] = [
      pick('list.csv', 'unsubscribes.csv', 'bounces.csv'),
      pick(undefined, 'unsubscribed', 'bounced'),
    ];
    const { entries, leftOut } = readList(Buffer.from(saved), name, reason, readReply);
    const expected = lines.map(({ sparesRequested, ...line }) => {
      const stopsRequested = line.reason === 'complained' && line.family === '*' && !sparesRequested;
      return keyOf({ ...line, stopsRequested });
    });
    assert.deepEqual([entries.map(keyOf), leftOut], [expected, []], saved);
  }
});

test('every address of a file is found for an export, whatever its format and its other columns', () => {
  const pick = picker();
  const formats = [
    (cells) => cells.join(pick(',', ';', '\t', '|', ' | ')),
    (cells) => `"${cells.join('","')}"`,
    (cells) => JSON.stringify({ ...cells }).replace('@', pick('@', '\\u0040')),
    (cells) => `INSERT INTO users VALUES ('${cells.map((cell) => cell.replaceAll("'", "''")).join("', '")}');`,
  ];
  for (let round = 0; round < 300; round += 1) {
    const format = pick(...formats);
    const addresses = Array.from({ length: 6 }, (_, person) => `${pick('', "o'", '+', '=')}p${person}@x.example`);
    const other = () => pick('', 'delivered', 'unsubscribed', '#7', '5" disk', '"open', '@ada', 'Email', 'two\nlines');
    const written = (address) =>
      pick(address, address.toUpperCase(), `Ada <${address}>`, ` mailto:${address}\u200b`, address.replace('@', '＠'));
    const rows = addresses.map((address) => format([other(), written(address), other()]));
    const text = [...pick([], ['Users', format(['id', 'login', 'status'])]), ...rows].join(pick('\n', '\r\n', '\r'));
    const { distinct } = readAddresses(Buffer.from(pick('', '\ufeff') + text));
    assert.deepEqual(distinct, addresses, text);
  }
});

test('an export names the lines that have an @ and no valid address', () => {
  const addresses = readAddresses(Buffer.from(`email\n${A},@ada,x@y\nada@\nx@y\n'${B}`));
  assert.deepEqual(addresses.distinct, [A, 'x@y', B, `'${B}`]);
  assert.deepEqual(
    linesWithout(addresses, new Set(['x@y'])).map(({ at }) => at),
    [3, 4],
  );
});
