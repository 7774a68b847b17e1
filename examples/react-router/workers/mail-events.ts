// Receives Sealpost's events about this app's mails, such as deliveries and bounces. Only a service binding can call
// this class, so there is no signature to verify.
import { WorkerEntrypoint } from 'cloudflare:workers';
import type { MailEvent } from 'sealpost';
import { news } from './news';

export class MailEvents extends WorkerEntrypoint {
  /** If this throws, the outbox sends the event again. */
  async onEvent(event: MailEvent): Promise<void> {
    // An app with users would also mark the address as bad here, after a permanent bounce without
    // `data.sealpost.recipientUnclear`.
    await news().tell(event.data.email_id);
  }
}
