// A mail's MIME as the body of Resend's `POST /emails`.
import PostalMime, { type Address, decodeWords, type Mailbox } from 'postal-mime';

/** Headers that the body has as members, or that describe the MIME itself. */
const OWN_HEADERS = /^(from|to|cc|reply-to|subject|date|mime-version|content-(type|transfer-encoding))$/;

export type Recipients = Record<'to' | 'cc' | 'bcc', string[]>;

/** What the model made of it, with Resend's `id`, or its error's `name` and `message`. */
export interface Outcome {
  /** Nothing where no whole answer came. */
  status: number | undefined;
  /** Whether the mail went out, whatever the answer says. */
  isTaken: boolean;
  id?: string;
  name?: string;
  message?: string;
}

/** Whoever is in the `envelope` and in no header gets a blind copy. */
export async function requestOf(mime: Buffer, envelope: string[]): Promise<Recipients & Record<string, unknown>> {
  const {
    from,
    to = [],
    cc = [],
    replyTo = [],
    subject,
    html,
    text,
    headers,
    attachments,
  } = await PostalMime.parse(mime, { forceRfc822Attachments: true });
  const named = mailboxes([...to, ...cc]).map(({ address }) => address.toLowerCase());
  const others = headers.filter(({ key }) => !OWN_HEADERS.test(key));
  return {
    from: written(from ? [from] : [])[0],
    to: written(to),
    cc: written(cc),
    bcc: envelope.filter((one) => !named.includes(bare(one).toLowerCase())),
    reply_to: written(replyTo),
    subject,
    html,
    text,
    headers: Object.fromEntries(
      others.map(({ originalKey, value }) => [originalKey, decodeWords(value).replaceAll('\t', ' ')]),
    ),
    attachments: attachments.map(({ filename, mimeType, method, contentId, content }) => ({
      filename,
      content_type: method ? `${mimeType}; method=${method}` : mimeType,
      content_id: contentId && bare(contentId),
      content: Buffer.from(content as ArrayBuffer).toString('base64'),
    })),
  };
}

/** What stands in angle brackets, if there are any. */
export function bare(text: string): string {
  return text.replace(/^.*<|>$/g, '');
}

function mailboxes(list: Address[]): Mailbox[] {
  return list.flatMap((one) => one.group ?? one);
}

function written(list: Address[]): string[] {
  return mailboxes(list).map(({ name, address }) =>
    name ? `${/[()<>[\]:;@\\,"]/.test(name) ? JSON.stringify(name) : name} <${address}>` : address,
  );
}
