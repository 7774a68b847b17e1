// Where a mail stands, in words for people.
import type { MailStanding } from 'sealpost/flows';

/** A mail as the outbox knows it: its own state, and what the provider said of it since. */
export type Mail = MailStanding;

/** What a mail is counted as. */
export type Fate = 'delivered' | 'under way' | 'not delivered' | 'unclear';

/** `tone` is `moving` while there is more to come. */
export type Standing = { text: string; tone: 'moving' | 'good' | 'bad'; fate: Fate };

const moving = (text: string): Standing => ({ text, tone: 'moving', fate: 'under way' });
const good = (text: string, fate: Fate = 'delivered'): Standing => ({ text, tone: 'good', fate });
const bad = (text: string, fate: Fate = 'not delivered'): Standing => ({ text, tone: 'bad', fate });

const ON_ITS_WAY = moving('On its way');

/** Of a mail that the provider took. */
const DELIVERIES: Record<string, Standing> = {
  delayed: moving('Delayed by their mail server'),
  delivered: good('Delivered'),
  bounced: bad('Returned as undeliverable'),
  complained: bad('Delivered, and reported as spam', 'delivered'),
  failed: bad('Not delivered'),
  suppressed: bad('Not delivered: the address takes no email from us'),
};

const STATES: Record<string, Standing> = {
  failed: bad('Not sent'),
  suppressed: bad('Not sent: the address takes no email from us'),
  expired: bad('Not sent: it came too late'),
  canceled: bad('Called off'),
  external: good('Sent by another system', 'unclear'),
  shadowed: good('Recorded for a trial, not sent', 'not delivered'),
  dead_letter: bad('Held up: somebody has to look at it'),
  unknown: bad('Unclear whether it went out: somebody has to look at it', 'unclear'),
};

/** Whether it is known that nobody got it, and that nobody will. */
export function reachedNobody({ status }: Mail): boolean {
  return ['failed', 'suppressed', 'expired', 'canceled'].includes(status);
}

/** Whether it is known that it has not arrived, and will not: it never left, or it came back. */
export function isLost(mail: Mail): boolean {
  return reachedNobody(mail) || (mail.status === 'sent' && ['bounced', 'failed', 'suppressed'].includes(mail.delivery ?? ''));
}

export function standing({ status, delivery }: Mail): Standing {
  if (status !== 'sent') return STATES[status] ?? ON_ITS_WAY;
  return DELIVERIES[delivery ?? ''] ?? moving('Sent');
}
