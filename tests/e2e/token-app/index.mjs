// An app that sends with a token, through a binding without an entrypoint, and verifies signed events. It runs beside the client's modules.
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
