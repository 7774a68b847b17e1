// Extracts the links from a mail, for `sealpost/testing` and the local inbox.

const NAMED: Record<string, string> = { amp: '&', quot: '"', apos: "'", lt: '<', gt: '>' };

/** The highest code point. */
const CODE_POINT_MAX = 0x10ffff;

/** Returns the distinct http and https URLs: first from the HTML's anchors, and then from the plain text. */
export function linksOf(html = '', text = ''): string[] {
  const anchors = html
    .replace(/<!--.*?-->/gs, '')
    .matchAll(/<a\s(?:[^>]*?\s)?href\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/gi);
  const inHtml = [...anchors].map(([, double, single, bare]) => unescaped(double ?? single ?? bare ?? '').trim());
  // Punctuation at the end of a URL belongs to the sentence, unless the HTML links to that exact URL.
  const inText = (text.match(/https?:\/\/[^\s<>"\p{Cf}]+/giu) ?? []).map((link) =>
    inHtml.includes(link) ? link : link.replace(/[.,;:!?)\]]+$/, ''),
  );
  return [...new Set([...inHtml, ...inText])].filter((link) => /^https?:/i.test(link));
}

/** Decodes numeric character references in HTML, and the five named ones in `NAMED`. */
export function unescaped(text: string): string {
  return text.replace(/&(?:#(x[\da-f]+|\d+)|(amp|quot|apos|lt|gt));/gi, (whole, number?: string, name = '') => {
    // The leading zero turns "x41" into the hexadecimal "0x41", and leaves a decimal number as it is.
    const point = Number(`0${number}`);
    return NAMED[name] ?? (point <= CODE_POINT_MAX ? String.fromCodePoint(point) : whole);
  });
}
