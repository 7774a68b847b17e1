// The patterns by which `sealpost suppress --file` recognises columns, values and file names in providers' exports and
// hand-written lists. Column names and values are normalised first, so "Hard Bounce" is matched as "hardbounce".

/** In the order in which they are imported. With a row for each, a complaint is kept over a bounce. */
export const REASONS = ['unsubscribed', 'complained', 'bounced', 'manual'] as const;
export type Reason = (typeof REASONS)[number];

export const normalise = (text: string): string => text.toLowerCase().replace(/[^\p{L}\d]/gu, '');

/** Builds a pattern that matches any one of these space-separated patterns in full. */
const oneOf = (words: string): RegExp => new RegExp(`^(${words.trim().split(/\s+/).join('|')})$`);

/** The names of columns, by their role. In a file in Windows-1252, a name has lost its letters with accents. */
export const COLUMNS = {
  address:
    oneOf(`(to|recipient|destination|suppressed|bounced|blocked|customer|user|contact|subscriber)?(e?mails?|(e?mail)?add?ress(e[sn]?)?)
    to rcpt recipients? destination empfä?nger adressee?mail courriel correo(electró?nico)?`),
  sender: oneOf('((ab)?sender|(mail)?from|replyto)(email)?(address)?'),
  /** Holds one of a fixed set of values. An unknown value may mean that the address is fine, so its row is skipped. */
  state: oneOf('.*status state (last)?event (bounce|event|record|suppression|notification)?type severity kind result'),
  /** Holds a keyword or free text, which may be a server's reply. */
  reason: oneOf('.*reason(code|message|text|type|other)? cause category grund error (error|diagnostic|smtp)?code'),
  /** Holds a keyword, or says in other words where the entry came from. */
  origin: oneOf('origin source'),
  /** Holds a server's reply, or a provider's account of it. */
  reply: oneOf(`(smtp|bounce|error|server|diagnostic|status)(response|reply|message|text|details?|description)
    response reply details? diagnostics? description`),
  /** A flag holds yes or no, and a date counts as yes. This one says whether the event in its name has happened. */
  eventFlag: oneOf('(is|has)?(unsubscribed|opt(ed)?out|(hard)?bounced|complained)(at|on)?'),
  suppressedFlag: oneOf('(is)?(suppressed|inactive|blocked) suppresssending'),
  reactivatedFlag: oneOf('(is)?(reactivated|resubscribed|lifted|removed|deleted)(at|on)?'),
  subscribedFlag: oneOf('(is)?(subscribed|active)'),
  /** Columns that people add to a hand-written list. */
  remark: oneOf('(first|last|full|vor|nach)?name notes? comments? date added datum no nr'),
  /** Other columns of providers' exports. Their values are not used. */
  detail: oneOf('created(at)? lastupdatetime id ip tags? domain'),
};

/** Columns that say when a bounce happened. */
export const TIME_COLUMN = oneOf('(created|bounced|blocked)(at|on)? lastupdatetime date datum time(stamp)?');

/** The name of an unknown column that may say who subscribes, unless it names or identifies something. */
export const SUBSCRIPTION_COLUMN =
  /^(?!.*(name|id|ip|url|link|token|key|hash|code|source|title|reason)$).*(subscri|unsub|opt(ed)?(in|out)|consent|newsletter|news$|digest|marketing|promo|mail(ing|able|s|ok)|accept|allow|permi|wants|receive|send|notif|donot|noe?mail|gdpr|abled|active|b(la|lo)ck|suppress|abonn|a[bn]gemeldet|einwillig|werbung|suscri|inscri)/;

/** Columns beside which `state` is a part of a postal address. */
export const POSTAL_COLUMN = oneOf('city town street zip(code)? post(al)?code country region');

export const REASON_WORDS: Record<Reason, RegExp> = {
  unsubscribed: oneOf('(global|group)?unsubscri(be[ds]?|ption) unsub opt(ed)?out'),
  complained: oneOf(
    '(spam|abuse)?complain(ts?|ed) (spam|abuse)(report(s|ed)?)? (contact|user|recipient)?(marked|flagged|reported)(as)?spam',
  ),
  bounced: oneOf('(hard|permanent)?bounce[ds]? hard permanent invalid(emails?)? bademailaddress'),
  manual: oneOf('manual(suppression|lydeactivated)? adminblocked'),
};

/** A reason anywhere in a text, except within an address. */
export const MENTIONED_REASON = /(unsub|opt(ed)?.?out|complain|spam|bounce)(?![\w.+=-]{0,64}@)(?<!@[\w.-]{0,254})/i;

/** A mention of unsubscribing, unless it is denied, names the header `List-Unsubscribe`, or is within an address. */
export const UNSUBSCRIBING =
  /(?<!(?:^|[\W_])(?:no|not|never)[\W_]?)(?:unsub|opt(?:ed)?.?out|abgemeldet|abmeld|d[eé\ufffd]sabonn|d[eé\ufffd]sinscri)(?!\w*\W+header|[\w.+=-]{0,64}@)(?<!@[\w.-]{0,254})/i;

export const WORDS = {
  /** MySQL writes a missing date with zeros. */
  no: oneOf('false no n f 0+ null none off nein falsch non faux denied revoked'),
  /** Four digits in a row are taken as the year of a date. */
  yes: oneOf('true yes y t x 1 on ja wahr oui vrai s[ií] granted (?!0+$).*\\d{4}.*'),
  /** Says who subscribes, in whatever column. */
  subscription: oneOf('(not|never|non|un)?subscribed opt(ed)?(in|out)'),
  /** States that give no reason, but do not contradict a suppression. The digits match error codes such as 550. */
  neutral: oneOf('suppress(ed|ion) inactive subscriptionchange null 0?[56]\\d*'),
  reactivated: oneOf('reactivated resubscribed unsuppressed lifted'),
  /** Values that do not justify a suppression. They exclude a row even if they are in a free-text column. */
  harmless:
    oneOf(`(soft|transient|temporary)(bounce[ds]?|failure)? undetermined block(s|ed)? deferred delayed mailboxfull autoresponder
    deliver(y|ed) sent open(ed)? click(ed)? subscribed? active`),
};

/**
 * Classifies exports whose rows give no reason, by the file's name or by its sorted column names. `unproven` files,
 * such as contacts or soft bounces, do not show that their addresses should be suppressed.
 */
export const FILES: { kind: Reason | 'allowlist' | 'unproven'; name: RegExp; columns?: RegExp }[] = [
  { kind: 'allowlist', name: /(allow|white).?list/, columns: /^address domain$|type value$/ },
  { kind: 'unproven', name: /\b(blocks|soft|contacts|subscribers|audience)\b/ },
  { kind: 'unsubscribed', name: /unsub|opt.?out/, columns: /^address createdat tags?$|email groupid groupname$/ },
  { kind: 'complained', name: /complain|spam.?report|\bspam\b/, columns: /^created email ip$/ },
  { kind: 'bounced', name: /bounce|invalid/, columns: /^address code (createdat )?error\b/ },
];
