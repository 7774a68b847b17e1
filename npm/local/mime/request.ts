// Converts a MIME message to the body of Resend's `POST /emails`. The local SMTP and SES servers use this to pass mails
// to the provider model, which imitates Resend.
import PostalMime, { type Address, decodeWords, type Mailbox } from 'postal-mime';

/** Headers that are not copied, because the request has fields for them or they only describe the MIME encoding. */
const STANDARD_HEADERS = /^(from|to|cc|reply-to|subject|date|mime-version|content-(type|transfer-encoding))$/;

export type Recipients = Record<'to' | 'cc' | 'bcc', string[]>;

/** The provider model's response: the mail's `id`, or an error's `name` and `message`. */
export interface Outcome {
  /** Undefined if no complete response arrived. */
  status: number | undefined;
  /** Whether the model accepted the mail. With an injected fault, it can do so and still respond with an error. */
  isTaken: boolean;
  id?: string;
  name?: string;
  message?: string;
}

/** Recipients who are in the `envelope`, but in neither To nor Cc, become `bcc`. */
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
  const visibleAddresses = mailboxes([...to, ...cc]).map(({ address }) => address.toLowerCase());
  const customHeaders = headers.filter(({ key }) => !STANDARD_HEADERS.test(key));
  return {
    from: formatAddresses(from ? [from] : [])[0],
    to: formatAddresses(to),
    cc: formatAddresses(cc),
    bcc: envelope.filter((recipient) => !visibleAddresses.includes(withinBrackets(recipient).toLowerCase())),
    reply_to: formatAddresses(replyTo),
    subject,
    html,
    text,
    headers: Object.fromEntries(
      customHeaders.map(({ originalKey, value }) => [originalKey, decodeWords(value).replaceAll('\t', ' ')]),
    ),
    attachments: attachments.map(({ filename, mimeType, method, contentId, content }) => ({
      filename,
      // A calendar invitation has a `method`, such as REQUEST.
      content_type: method ? `${mimeType}; method=${method}` : mimeType,
      content_id: contentId && withinBrackets(contentId),
      content: Buffer.from(content as ArrayBuffer).toString('base64'),
    })),
  };
}

/** Returns the part in angle brackets, or the whole text if it has none. */
export function withinBrackets(text: string): string {
  return text.replace(/^.*<|>$/g, '');
}

function mailboxes(list: Address[]): Mailbox[] {
  return list.flatMap((recipient) => recipient.group ?? recipient);
}

function formatAddresses(list: Address[]): string[] {
  return mailboxes(list).map(({ name, address }) =>
    name ? `${/[()<>[\]:;@\\,"]/.test(name) ? JSON.stringify(name) : name} <${address}>` : address,
  );
}
