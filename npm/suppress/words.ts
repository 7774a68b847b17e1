// What providers and people call columns, reasons and files. Names and words are compared as `folded` leaves them.

/** In the order of an import: a complaint comes before a bounce, so that somebody with both keeps it as the reason. */
export const REASONS = ['unsubscribed', 'complained', 'bounced', 'manual'] as const;
export type Reason = (typeof REASONS)[number];

export const folded = (text: string): string => text.toLowerCase().replace(/[^\p{L}\d]/gu, '');

const oneOf = (words: string): RegExp => new RegExp(`^(${words.trim().split(/\s+/).join('|')})$`);

export const COLUMNS = {
  address:
    oneOf(`(to|recipient|destination|suppressed|bounced|blocked|customer|user|contact|subscriber)?(e?mails?|(e?mail)?add?ress(e[sn]?)?)
    to rcpt recipients? destination empfänger adressee?mail courriel correo(electrónico)?`),
  sender: oneOf('((ab)?sender|(mail)?from|replyto)(email)?(address)?'),
  /** One of a few words, so that an unknown one may mean "in good standing". */
  state: oneOf('.*status state (last)?event (bounce|event|record|suppression|notification)?type severity kind result'),
  /** A word, or any text. */
  reason: oneOf('.*reason origin source cause category grund error (error|diagnostic|smtp)?code'),
  /** Yes or no, or a time for yes. */
  happened: oneOf('(is|has)?(unsubscribed|opt(ed)?out|(hard)?bounced|complained)(at|on)?'),
  inForce: oneOf('(is)?(suppressed|inactive|blocked) suppresssending'),
  ended: oneOf('(is)?(reactivated|resubscribed|lifted|removed|deleted)(at|on)?'),
  reachable: oneOf('(is)?(subscribed|active)'),
  /** What people add to a list of their own. */
  remark: oneOf('(first|last|full|vor|nach)?name notes? comments? date added datum no nr'),
  detail: oneOf('created(at)? lastupdatetime id ip tags? domain'),
};

export const REASON_WORDS: Record<Reason, RegExp> = {
  unsubscribed: oneOf('(global|group)?unsubscri(be[ds]?|ption) unsub opt(ed)?out'),
  complained: oneOf('(spam)?complain(ts?|ed) spam(reports?)? markedasspam abuse'),
  bounced: oneOf('(hard|permanent)?bounce[ds]? hard permanent invalid(emails?)? bademailaddress'),
  manual: oneOf('manual(suppression|lydeactivated)?'),
};

/** A reason anywhere in a text, except within an address. */
export const MENTIONED_REASON = /(unsub|opt(ed)?.?out|complain|spam|bounce)(?![\w.+=-]{0,64}@)(?<!@[\w.-]{0,254})/i;

export const WORDS = {
  no: oneOf('false no n f 0 null none'),
  yes: oneOf('true yes y t x 1 .*\\d{4}.*'),
  /** A state that gives no reason, and does not speak against a suppression. */
  neutral: oneOf('suppress(ed|ion) inactive subscriptionchange null 0?[56]\\d*'),
  ended: oneOf('reactivated resubscribed unsuppressed lifted'),
  /** These leave a line out even where any text may stand. */
  harmless:
    oneOf(`(soft|transient|temporary)(bounce[ds]?|failure)? undetermined block(s|ed)? deferred delayed mailboxfull autoresponder
    deliver(y|ed) sent open(ed)? click(ed)? subscribed? active`),
};

/** Replies of mail servers (RFC 3463): a passing failure, a full mailbox or a refusal of the sender; an address that does not exist. */
export const REPLIES = {
  passing:
    /^(smtp; *)?(4\d\d\b|(5\d\d[ -]+#?)?(4\.\d\.\d{1,3}|5\.7\.\d{1,3}|5\.2\.[23]|5\.1\.[78])\b)|mailbox (is )?full|over quota|\bsender (address|verif|rejected|domain)|mail from/i,
  noSuchAddress:
    /^(smtp; *)?(5\d\d[ -]+#?)?5\.(1\.([1236]|10)|2\.1)\b|user unknown|unknown user|no such (user|mailbox)|(mailbox|user) (not found|does not exist)/i,
};

/** Exports without a reason in their rows, by the file's name and by their sorted columns. */
export const FILES: { kind: Reason | 'allowlist' | 'unproven'; name: RegExp; columns?: RegExp }[] = [
  { kind: 'allowlist', name: /(allow|white).?list/, columns: /^address domain$|type value$/ },
  { kind: 'unproven', name: /\b(blocks|soft|contacts|subscribers|audience)\b/ },
  { kind: 'unsubscribed', name: /unsub|opt.?out/, columns: /^address createdat tags?$|email groupid groupname$/ },
  { kind: 'complained', name: /complain|spam.?report|\bspam\b/, columns: /^created email ip$/ },
  { kind: 'bounced', name: /bounce|invalid/, columns: /^address code (createdat )?error\b/ },
];
