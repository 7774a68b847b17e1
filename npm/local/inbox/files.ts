// Serves a mail's attachments in the local inbox: for viewing, for download, and as inline images of its HTML.

import { unescaped } from '../../testing/links.ts';
import type { Reply } from '../pages/html.ts';
import type { Attachment, Mail } from './store.ts';

const PDF = 'application/pdf';
const TEXT = 'text/plain; charset=utf-8';

/** The formats that a browser can display: [the type to serve, the sender's content types, the file extensions]. */
const DISPLAYABLE: [string, RegExp, RegExp][] = [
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

/** Returns the content type with which a browser can display the file, if any. The sender's is never echoed. */
export function displayType({ contentType, filename }: Attachment): string | undefined {
  const byContentType = DISPLAYABLE.find(([, types]) => types.test(contentType?.toLowerCase() ?? ''));
  return (byContentType ?? DISPLAYABLE.find(([, , extensions]) => extensions.test(filename.toLowerCase())))?.[0];
}

export function filesPath({ id }: Mail): string {
  return `/inbox/${id}/files/`;
}

export function fileReply(file: Attachment, content: Uint8Array, isDownload: boolean): Reply {
  const type = displayType(file);
  // RFC 8187 allows any byte to be percent-encoded.
  const name = Buffer.from(file.filename).toString('hex').toUpperCase().replace(/../g, '%$&');
  const headers = {
    'content-type': type ?? 'application/octet-stream',
    'content-disposition': `${type && !isDownload ? 'inline' : 'attachment'}; filename*=UTF-8''${name}`,
    // The sandbox keeps an attachment from acting as a page of this origin. A PDF cannot do that anyway, and browsers
    // refuse to display it in a sandbox.
    ...(type !== PDF && {
      'content-security-policy': "default-src 'none'; img-src data:; style-src 'unsafe-inline'; sandbox",
    }),
  };
  return { status: 200, headers, body: content };
}

/** Replaces each `cid:` reference (RFC 2392) with its attachment's URL. `missing` lists the ids without a file. */
export function withImages(mail: Mail, html: string): { html: string; missing: string[] } {
  const ids = (mail.attachments ?? []).map(({ contentId }) => contentId?.replace(/^<|>$/g, ''));
  const missing = new Set<string>();
  // Match only at the start of an attribute value or a `url()`. Elsewhere, "cid:" is ordinary text.
  const rewrittenHtml = html.replace(
    /((?:=|url\()\s?["']?)cid:([^\s"'()<>]+)/gi,
    (whole, before: string, escapedId: string) => {
      const id = unescaped(escapedId);
      const index = ids.findIndex((each) => each !== undefined && (each === id || encodeURIComponent(each) === id));
      if (index < 0) missing.add(id);
      return index < 0 ? whole : before + filesPath(mail) + index;
    },
  );
  return { html: rewrittenHtml, missing: [...missing] };
}
