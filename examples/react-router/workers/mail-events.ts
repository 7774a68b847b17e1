// Receives Sealpost's events about this app's mails, such as deliveries and bounces. Only a service binding can call
// this class, so there is no signature to verify.
import { WorkerEntrypoint } from 'cloudflare:workers';
import type { MailEvent } from 'sealpost';
import { news } from './news';

export class MailEvents extends WorkerEntrypoint {
  /** If this throws, the outbox sends the event again. */
  async onEvent(event: MailEvent): Promise<void> {
    // Notify the app's open browser pages, over their WebSockets, that this mail has a new event.
    //
    // An app with users would also mark the address as bad after a permanent bounce, unless
    // `data.sealpost.recipientUnclear` is set: the bounce may then concern any of the mail's recipients.
    await news().tell(event.data.email_id);
  }
}
