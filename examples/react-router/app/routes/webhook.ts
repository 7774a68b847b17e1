// Where the outbox tells this app what became of each mail. Its signature stands for a sign-in.
import { env } from 'cloudflare:workers';
import { EventError, verifyEvent } from 'sealpost';
import { news } from '../../workers/news';
import type { Route } from './+types/webhook';

export async function action({ request }: Route.ActionArgs) {
  try {
    const event = await verifyEvent(request, env.SEALPOST_WEBHOOK_SECRET);
    // An app with users would also mark the address here, where `event.type` is 'email.bounced'.
    await news().tell(event.data.email_id);
    return new Response(null, { status: 204 });
  } catch (error) {
    if (error instanceof EventError) return new Response(error.message, { status: 400 });
    // The outbox sends the event again.
    throw error;
  }
}
