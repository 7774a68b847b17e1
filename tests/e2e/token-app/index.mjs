// The app's Worker for events.test.mjs. It sends mails with a token through a plain service binding, and verifies
// signed events at `/webhook`. The test loads it next to the built client, so `./index.js` is the client.
import { createClient, verifyEvent } from './index.js';

export default {
  async fetch(request, env) {
    if (request.url.endsWith('/webhook'))
      return Response.json(await verifyEvent(request, env.SEALPOST_WEBHOOK_SECRET).catch(({ message }) => message));
    return Response.json(
      await createClient({ fetcher: env.SEALPOST, token: env.SEALPOST_TOKEN }).recordIntents(await request.json()),
    );
  },
};
