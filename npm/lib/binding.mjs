// What Cloudflare has and this machine lacks: the binding that sends mails, and the queue of their events. The provider model stands
// in for both, so that mails are in its inbox whichever provider sends them.

/** Where the provider model brings its events; in production they come through a queue. */
const EVENTS_PATH = '/_/events';

/** Where the Worker says which settings and templates it runs with: their `SETTINGS_STAMP` and the project's stamp. */
export const STAMP_PATH = '/_/settings';

/** Where the inbox reaches the Durable Object, with the stack's `DATABASE_TOKEN`. */
export const OBJECT_PATH = '/_/object';
const OBJECT_TIMEOUT_MS = 10_000;

/** An entrypoint of the built Worker with those stand-ins. This module runs inside it. */
export function withLocalEmail(Worker) {
  return class extends Worker {
    constructor(context, env) {
      super(context, { ...env, EMAIL: binding(env.PROVIDER_URL), EVENTS_QUEUE_NAME: EVENTS_PATH });
    }
  };
}

/** The same with the stack's own paths, which an app's binding does not get. */
export function onThisMachine(Worker) {
  return class extends withLocalEmail(Worker) {
    #stamp;

    constructor(context, env) {
      super(context, env);
      this.#stamp = env.SETTINGS_STAMP;
    }

    async fetch(request) {
      const { pathname } = new URL(request.url);
      if (pathname === STAMP_PATH) return new Response(`${this.#stamp} ${globalThis.sealpost.stamp}`);
      if (pathname === OBJECT_PATH && this.env.DATABASE_TOKEN && request.headers.get('authorization') === `Bearer ${this.env.DATABASE_TOKEN}`) {
        return new Response((await globalThis.callObject(this.env, await request.text(), 0, OBJECT_TIMEOUT_MS)).body);
      }
      if (pathname !== EVENTS_PATH) return super.fetch(request);
      // Any site in a developer's browser could otherwise say what became of mails.
      if (request.headers.has('origin')) return new Response(null, { status: 403 });
      let taken = false;
      const message = { body: await request.json(), attempts: 1, ack: () => (taken = true), retry: () => {} };
      await super.queue({ queue: EVENTS_PATH, messages: [message] });
      return new Response(null, { status: taken ? 204 : 503 });
    }
  };
}

/** A service binding would lead nowhere here, or to the deployed app. Without it, events go to the address on this machine. */
export function withoutWebhookBindings(Worker) {
  return class extends Worker {
    constructor(context, env) {
      super(context, Object.fromEntries(Object.entries(env).filter(([name, value]) => !(name.startsWith('APP_WEBHOOK') && value?.fetch))));
    }
  };
}

/** As on an RPC stub, `send` can be called but has no `call`, `apply` or `bind`. */
function binding(providerUrl) {
  return { send: Object.setPrototypeOf((message) => send(providerUrl, message), null) };
}

/** A file for the model, in base64. As in Miniflare's binding, a text is the file's own bytes. */
async function inBase64(file) {
  const bytes = new Uint8Array(await new Response(file.content).arrayBuffer());
  return { ...file, content: bytes.toBase64() };
}

async function send(providerUrl, message) {
  const attachments = message.attachments && (await Promise.all(message.attachments.map(inBase64)));
  // A fault for this provider alone matches the key's beginning.
  const headers = { 'idempotency-key': `cloudflare-${crypto.randomUUID()}` };
  const response = await fetch(`${providerUrl}/binding`, { method: 'POST', headers, body: JSON.stringify({ ...message, attachments }) });
  const result = await response.json();
  if (result.code) throw Object.assign(new Error(result.code), { code: result.code });
  return result;
}
