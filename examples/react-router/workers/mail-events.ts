// Where the outbox tells this app what became of each mail. Only a service binding reaches it, so there is nothing to verify.
import { WorkerEntrypoint } from 'cloudflare:workers';
import type { MailEvent } from 'sealpost';
import { news } from './news';

export class MailEvents extends WorkerEntrypoint {
  /** If this throws, the outbox sends the event again. */
  async onEvent(event: MailEvent): Promise<void> {
    // An app with users would also mark the address here, after a permanent bounce without `data.sealpost.recipientUnclear`.
    await news().tell(event.data.email_id);
  }
}
