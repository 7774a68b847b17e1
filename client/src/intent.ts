// An intent as an app writes it. What a family needs comes from `schema.ts`, so a missing field is an error of the compiler.
import type { Bytes } from './bytes.js';
import type { Families, KeyPart } from './schema.js';

export type FamilyName = keyof Families;

/** One address: `"a@b.example"`, `"Ada <a@b.example>"`, or with the name apart. */
export type Recipient = string | { email: string; name?: string };

/** One address, or a list of them. */
export type Recipients = Recipient | readonly Recipient[];

/** An RFC 3339 time with an offset, or a Date. */
export type Time = string | Date;

/** What stands in the intent or in its `content`, and not in both. */
type Head = {
  from?: Recipient;
  /** Up to 10; through Cloudflare, one. */
  replyTo?: Recipients;
  headers?: Record<string, string>;
};

/** A mail that is ready. It has `html`, `text` or both. */
export interface Content extends Head {
  subject: string;
  html?: string;
  text?: string;
}

interface Named {
  filename: string;
  contentType?: string;
  /** Makes it an inline image, which the HTML shows with `src="cid:…"`. */
  contentId?: string;
}

/** A file, as bytes or in base64. */
export interface Attachment extends Named {
  content: string | Bytes;
  path?: never;
}

/** A text file, such as a CSV or a calendar entry. It is attached in UTF-8, and never taken for base64. */
export interface TextAttachment extends Named {
  text: string;
  content?: never;
  path?: never;
}

/** A file that the provider fetches. Only Resend does. */
export interface RemoteAttachment extends Named {
  /** An https URL. */
  path: string;
  content?: never;
}

/** A mail's files. To tell them apart, ask `'text' in file` first, and then look at `path`. */
export type Attachments = (Attachment | TextAttachment | RemoteAttachment)[];

/** What every intent may say. An app's declarations can spell out an alias that is not exported, but no such interface. */
type Common = Head & {
  /** With `cc` and `bcc` up to 50; in a family with an unsubscribe link, one. */
  to: Recipients;
  cc?: Recipients;
  bcc?: Recipients;
  /** 0 unless a further mail about the same fact is meant. To correct one that waits, use `replace`. */
  revision?: number;
  tags?: Record<string, string>;
  /** A time, or with `businessAt` a duration from it, such as `-PT72H`. */
  notBefore?: Time;
  notAfter?: Time;
  /** Milliseconds. */
  delay?: number;
  /** The recipient's, by its IANA name. */
  timeZone?: string;
  /** The recipient's language, such as `de-AT`. It chooses the template's texts and formats. */
  locale?: string;
  /** A name of this send: while one waits, another to the same people is merged into it (`duplicateOf: 'id'`). */
  id?: string;
  /** Ends what still waits under this key, and takes its place. It needs a key, and takes no `id` or `revision`. */
  replace?: boolean;
  /** With `replace`: the request's place among those of its key, as Unix ms and then `seq`. `send` sets both, and an outbox needs neither. */
  requestedAt?: number;
  seq?: number;
};

/** What makes a repetition the same fact. Exactly one of them, so that whatever is repeated sends no second mail. */
type Identities<Key> = {
  key: { key: Key; idempotencyKey?: never };
  idempotencyKey: { idempotencyKey: KeyPart; key?: never };
  /** Only for a row of the outbox. */
  keyless: { key?: never; idempotencyKey?: never };
};
type Way = keyof Identities<unknown>;
type Keyed = Exclude<Way, 'keyless'>;
type Identity<Name extends FamilyName, By extends Way> = { family: Name } & Identities<Families[Name]['key']>[By];

/** Nothing has this type. The compiler's message then says what to do. */
type NoContent = Content & { 'To send content, remove `template` from this family in families.toml': never };

/** Beside `data`, a `subject` takes the place of the template's. */
type Words<F> = F extends { data: infer Data } ? { data: Data; subject?: string; content?: NoContent } : { content: Content; data?: never };
/** The codes and links that stand in ready content, to be hidden from operators. */
type InContent<F> = F extends { data: unknown } ? unknown : { secret?: Record<string, string> };
type Secret<F> = F extends { secret: infer Codes } ? (Partial<Codes> extends Codes ? { secret?: Codes } : { secret: Codes }) : InContent<F>;
/** A later revision without secrets repeats those of an earlier one. */
type Repeating<F> = { revision: number; secret?: F extends { secret: infer Codes } ? Codes : never };
type Window<F> = F extends { window: true } ? { businessAt: Time } : { businessAt?: Time };
type Files<F> = F extends { attachments: true } ? { attachments?: Attachments } : unknown;

type Of<Name extends FamilyName, By extends Way, F = Families[Name]> = Identity<Name, By> & Common & Words<F> & Window<F> & Files<F>;
type First<Name extends FamilyName, By extends Way> = Of<Name, By> & Secret<Families[Name]>;
type Later<Name extends FamilyName, By extends Way> = Of<Name, By> & Repeating<Families[Name]>;
type MayCancel = {
  /** If true, the row only ends what still waits under its key. */
  cancel?: boolean;
};

// The compiler prints an intersection member by member, but a mapped type by its name. So these keep an error about a
// misspelt field short. With a shared helper for the mapping, it would print the helper's argument.
type Email<Name extends FamilyName, By extends Way> = { [Field in keyof First<Name, By>]: First<Name, By>[Field] };
type Revision<Name extends FamilyName, By extends Way> = { [Field in keyof Later<Name, By>]: Later<Name, By>[Field] };
type Row<Name extends FamilyName, By extends Way> = { [Field in keyof (First<Name, By> & MayCancel)]: (First<Name, By> & MayCancel)[Field] };
type RevisionRow<Name extends FamilyName, By extends Way> = { [Field in keyof (Later<Name, By> & MayCancel)]: (Later<Name, By> & MayCancel)[Field] };
type Cancel<Name extends FamilyName, By extends Way> = { [Field in keyof (Identity<Name, By> & { cancel: true })]: (Identity<Name, By> & { cancel: true })[Field] };
type Key<Name extends FamilyName, By extends Way> = { [Field in keyof (Identity<Name, By> & { revision?: number })]: (Identity<Name, By> & { revision?: number })[Field] };

type IfSecretNeeded<Name extends FamilyName, Mail> = Secret<Families[Name]> extends { secret: unknown } ? Mail : never;

/** The obligation to send one mail; `Intent<'invitation'>` is one of that family. */
export type Intent<Name extends FamilyName = FamilyName> = { [Each in Name]: { [By in Keyed]: Email<Each, By> | IfSecretNeeded<Each, Revision<Each, By>> }[Keyed] }[Name];

/** A mail for a row of the outbox. It needs a key only if its request may be repeated, or to be found or ended later. */
export type OutboxMail<Name extends FamilyName = FamilyName> = { [Each in Name]: { [By in Way]: Row<Each, By> | IfSecretNeeded<Each, RevisionRow<Each, By>> }[Way] }[Name];

/** A row of the outbox that ends what still waits under a key. */
export type Cancellation<Name extends FamilyName = FamilyName> = { [Each in Name]: { [By in Keyed]: Cancel<Each, By> }[Keyed] }[Name];

/** What identifies a mail. `revision` is 0 by default, as in the mail. */
export type MailKey = { [Name in FamilyName]: { [By in Keyed]: Key<Name, By> }[Keyed] }[FamilyName];

/** A backlog that is sent again. */
export interface Replay {
  /** Its name. Several requests may share one. */
  batch: string;
  /** `backfill` records facts that another system has sent, and sends nothing. */
  mode?: 'send' | 'backfill';
  /** 1 to 500. */
  intents: Intent[];
}
