// Reads an address by the Worker's rule for `to`. The Worker first repairs what has one safe reading
// (src/mail/message/normalise/addresses.rs), and then parses it (src/mail/message/address/mod.rs). The functions here
// follow those, and tests/package/address.test.mjs compares the verdicts.
//
// A *mailbox* is an address with an optional name, such as `Ada <ada@example.com>`.
import { asciiDomain } from './domain.js';

const LOCAL_BYTES_MAX = 64;
const EMAIL_BYTES_MAX = 254;
const NAME_CHARS_MAX = 256;
const NAME_BYTES_MAX = 480;
const TEXT_BYTES_MAX = 2 * NAME_BYTES_MAX + EMAIL_BYTES_MAX + 8;

/** Characters that could end a header's line. */
const LINE_BREAK = /[\p{Cc}\u2028\u2029]/u;
const WHITE_SPACE = /\p{White_Space}/u;
const BLANK = /[\p{White_Space}\ufeff]/u;
const AT = /[@\uff20]/;
const SEPARATOR = /[,;]/;

/** The characters without a glyph, apart from the two joiners. */
const INVISIBLE =
  /[\u00ad\u061c\u115f\u1160\u180e\u200b\u200e\u200f\u202a-\u202e\u2060-\u206f\u3164\ufeff\uffa0\ufff0-\ufffb\u{e0000}-\u{e007f}]|\u034f/u;
const HIDDEN = new RegExp(`${INVISIBLE.source}|\\u200c|\\u200d`, 'u');
const BLANK_OR_HIDDEN = new RegExp(`${BLANK.source}|${HIDDEN.source}`, 'u');

/** The invisible characters that a name may have, as in src/mail/message/invisible.rs. */
const NEEDED_IN_NAMES = [
  // The break between words in Thai, Lao, Burmese and Khmer.
  /(?<=[\u0e00-\u0eff\u1000-\u109f\u1780-\u17ff])\u200b/,
  // The Mongolian vowel separator.
  /(?<=[\u1820-\u18aa])\u180e/,
  // Keeps the order of Hebrew and Arabic vowel points.
  /(?<=[\u0590-\u06ff])\u034f/,
  // Direction marks.
  /[\u200e\u200f\u061c]/,
  // A region's flag.
  /\u{1f3f4}[\u{e0030}-\u{e0039}\u{e0061}-\u{e007a}]{1,7}\u{e007f}/u,
].map(({ source }) => source);

const DOT_ATOM = /^[\w!#$%&'*+/=?^`{|}~-]+(\.[\w!#$%&'*+/=?^`{|}~-]+)*$/;
const WITH_QUOTED_NAME = /^"((?:[^"\\]|\\.)*)" *<([^<>]*)>$/u;
const WITH_PLAIN_NAME = /^([^<>()[\]:@\\"]*)<([^<>]*)>$/;

/** The full-width forms of `!` to `~` lie this far above them. */
const FULL_WIDTH_OFFSET = 0xfee0;

const bytesIn = (text: string): number => new TextEncoder().encode(text).length;

/**
 * The address in `text` if Sealpost accepts that as exactly one recipient, such as `ada@example.com` for
 * `Ada <Ada@Example.com>`. It is in lower-case ASCII, by which Sealpost tells people apart, so it can serve as a key.
 * A list is no address, nor is anything but a string. This makes no request, so the mailbox may not exist.
 */
export function bareAddress(text: unknown): string | undefined {
  if (typeof text !== 'string') return undefined;
  const whole = unfolded(text.toWellFormed());
  const address = parsedAddress(whole);
  if (address) return address;
  const [only, ...others] = splitList(whole).map(unfolded);
  return only === undefined || others.length > 0 ? undefined : (parsedAddress(only) ?? repairedAddress(only));
}

/** Whether `bareAddress` finds an address. */
export function isEmailAddress(text: unknown): boolean {
  return bareAddress(text) !== undefined;
}

function trimmed(text: string, unwanted: RegExp): string {
  const letters = [...text];
  const isKept = (letter: string): boolean => !unwanted.test(letter);
  return letters.slice(Math.max(letters.findIndex(isKept), 0), letters.findLastIndex(isKept) + 1).join('');
}

const linesOf = (text: string, space: RegExp): string[] =>
  text.split(LINE_BREAK).flatMap((line) => trimmed(line, space) || []);

const oneLine = (text: string): string => (LINE_BREAK.test(text) ? linesOf(text, / /).join(' ') : text);

/** Trims what pasting leaves, and joins lines, unless only a line break separates two addresses. */
function unfolded(pasted: string): string {
  const text = trimmed(pasted, pasted.includes('<') ? BLANK : BLANK_OR_HIDDEN);
  const lacksSeparator = linesOf(text, WHITE_SPACE)
    .slice(0, -1)
    .some((line) => !/[,;"]$/.test(line));
  return lacksSeparator && text.split(AT).length > 2 ? text : oneLine(text);
}

/** Splits at each unquoted separator that follows an address. */
function splitList(text: string): string[] {
  const parts = [''];
  let [hasAddress, isQuoted, isEscaped] = [false, false, false];
  for (const letter of text) {
    if (isEscaped) isEscaped = false;
    else if (letter === '"') isQuoted = !isQuoted;
    else if (isQuoted) isEscaped = letter === '\\';
    else if (AT.test(letter)) hasAddress = true;
    else if (hasAddress && SEPARATOR.test(letter)) {
      hasAddress = false;
      parts.push('');
      continue;
    }
    parts[parts.length - 1] += letter;
  }
  return parts.flatMap((part) => trimmed(part, WHITE_SPACE) || []);
}

/** The address of `name <address>` or `address (name)`, if only the name is wrong, and is no second recipient. */
function repairedAddress(text: string): string | undefined {
  const { name, email } = nameAndAddress(text) ?? {};
  if (name === undefined || email === undefined) return undefined;
  const afterBrackets = /^[^<]*<[^>]*>(.*)/s.exec(name)?.[1] ?? '';
  const mayBeList = needsQuotes(text)
    ? AT.test(name) && name.includes('<')
    : AT.test(name) || SEPARATOR.test(afterBrackets);
  return mayBeList || hasNeedless(repairedName(name)) ? undefined : checkedAddress(email);
}

function nameAndAddress(text: string): { name: string; email: string } | undefined {
  if (text.endsWith('>')) {
    const at = text.lastIndexOf('<');
    const end = text.split('').findLastIndex((letter) => letter !== '>') + 1;
    return at < 0 ? undefined : { name: text.slice(0, at), email: text.slice(at + 1, end) };
  }
  const at = text.indexOf(' (');
  return at < 0 || !text.endsWith(')') ? undefined : { name: text.slice(at + 2, -1), email: text.slice(0, at) };
}

/** Whether the parser's complaint is an unquoted name with special characters. */
function needsQuotes(text: string): boolean {
  const name = /^(?!")([^<]*)</.exec(text)?.[1] ?? '';
  const isList = SEPARATOR.test(name) && name.includes('@');
  return fitsHeader(text) && !isList && /[()>[\]:@\\"]/.test(name);
}

/** A name that is too long is cut, which can leave half a flag. */
function repairedName(given: string): string {
  const name = oneLine(trimmed(given, WHITE_SPACE).replace(/^"([^"]*)"$/, '$1'));
  const letters = [...withoutNeedless(name)].slice(0, NAME_CHARS_MAX);
  const bytesMax = bytesIn(letters.join('')) > NAME_BYTES_MAX ? NAME_BYTES_MAX - bytesIn('…') : NAME_BYTES_MAX;
  while (bytesIn(letters.join('')) > bytesMax) letters.pop();
  return letters.join('');
}

const withoutNeedless = (name: string): string =>
  name.replace(new RegExp(`(${NEEDED_IN_NAMES.join('|')})|${INVISIBLE.source}`, 'gu'), '$1');

const hasNeedless = (name: string): boolean => withoutNeedless(name) !== name;

const fitsHeader = (text: string): boolean => bytesIn(text) <= TEXT_BYTES_MAX && !LINE_BREAK.test(text);

/** The address of a mailbox that the parser accepts without a repair. */
function parsedAddress(text: string): string | undefined {
  if (!fitsHeader(text)) return undefined;
  const mailbox = trimmed(text, / /);
  const [, escapedName, email] = WITH_QUOTED_NAME.exec(mailbox) ?? WITH_PLAIN_NAME.exec(mailbox) ?? [];
  if (escapedName === undefined || email === undefined) return checkedAddress(mailbox);
  const name = trimmed(escapedName.replace(/\\(.)/gu, '$1'), / /);
  const fits = [...name].length <= NAME_CHARS_MAX && bytesIn(name) <= NAME_BYTES_MAX;
  return fits && !hasNeedless(name) ? checkedAddress(email) : undefined;
}

function checkedAddress(text: string): string | undefined {
  const narrow = (wide: string): string => String.fromCharCode(wide.charCodeAt(0) - FULL_WIDTH_OFFSET);
  const [local = '', domain = '', ...more] = trimmed(text, / /)
    .replace(/[\uff01-\uff5e]/g, narrow)
    .split('@');
  if (more.length > 0 || local.length > LOCAL_BYTES_MAX || !DOT_ATOM.test(local) || HIDDEN.test(domain))
    return undefined;
  const ascii = asciiDomain(domain);
  const address = ascii && `${local.toLowerCase()}@${ascii}`;
  return address && address.length <= EMAIL_BYTES_MAX ? address : undefined;
}
