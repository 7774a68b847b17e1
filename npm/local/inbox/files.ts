// A mail's files: opened in the browser, saved, and shown in its HTML.

import { unescaped } from '../../testing/links.ts';
import type { Reply } from '../pages/html.ts';
import type { Attachment, Mail } from './store.ts';

const PDF = 'application/pdf';
const TEXT = 'text/plain; charset=utf-8';

/** What a browser can show: the type that it is sent with, the types that a sender may name, and the endings of its name. */
const SHOWN: [string, RegExp, RegExp][] = [
  [PDF, /^application\/pdf/, /\.pdf$/],
  ['image/png', /^image\/png/, /\.png$/],
  ['image/jpeg', /^image\/jpe?g/, /\.jpe?g$/],
  ['image/gif', /^image\/gif/, /\.gif$/],
  ['image/webp', /^image\/webp/, /\.webp$/],
  ['image/avif', /^image\/avif/, /\.avif$/],
  ['image/svg+xml', /^image\/svg/, /\.svg$/],
  ['text/html; charset=utf-8', /^text\/html/, /\.html?$/],
  [TEXT, /^text\/|^application\/(json|xml)|^message\/rfc822/, /\.(txt|csv|tsv|ics|vcf|json|xml|md|log|eml)$/],
];

/** The type with which a file opens, if it does. It is never the sender's own text. */
export function shownAs({ contentType, filename }: Attachment): string | undefined {
  const named = SHOWN.find(([, types]) => types.test(contentType?.toLowerCase() ?? ''));
  return (named ?? SHOWN.find(([, , endings]) => endings.test(filename.toLowerCase())))?.[0];
}

export function filesPath({ id }: Mail): string {
  return `/inbox/${id}/files/`;
}

export function fileReply(file: Attachment, content: Uint8Array, toSave: boolean): Reply {
  const type = shownAs(file);
  // RFC 8187 allows any byte to be percent-encoded.
  const name = Buffer.from(file.filename).toString('hex').toUpperCase().replace(/../g, '%$&');
  const headers = {
    'content-type': type ?? 'application/octet-stream',
    'content-disposition': `${type && !toSave ? 'inline' : 'attachment'}; filename*=UTF-8''${name}`,
    // No file becomes a page of this origin. A PDF is none, and browsers do not show it in a sandbox.
    ...(type !== PDF && {
      'content-security-policy': "default-src 'none'; img-src data:; style-src 'unsafe-inline'; sandbox",
    }),
  };
  return { status: 200, headers, body: content };
}

/** The HTML with the address of its file for each `cid:` (RFC 2392), and the content ids that no file has. */
export function withImages(mail: Mail, html: string): { html: string; missing: string[] } {
  const ids = (mail.attachments ?? []).map(({ contentId }) => contentId?.replace(/^<|>$/g, ''));
  const missing = new Set<string>();
  // Only where an attribute's value or a `url()` begins: elsewhere it is the mail's own text.
  const shown = html.replace(/((?:=|url\()\s?["']?)cid:([^\s"'()<>]+)/gi, (whole, before: string, written: string) => {
    const id = unescaped(written);
    const place = ids.findIndex((each) => each !== undefined && (each === id || encodeURIComponent(each) === id));
    if (place < 0) missing.add(id);
    return place < 0 ? whole : before + filesPath(mail) + place;
  });
  return { html: shown, missing: [...missing] };
}
