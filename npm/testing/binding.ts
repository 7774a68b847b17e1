// Implements `testBinding`, for an app's tests that run inside workerd. The in-memory Sealpost runs in Node.js, and
// Miniflare calls the function below as a service binding. It serves the app's requests and those of `testInbox`.
import { type EventDetails, verifyEvent } from 'sealpost';
import { INBOX_URL } from './inbox.ts';
import type { ReportType, TestClient } from './index.ts';

/** A request of `testInbox`. */
type Call = { name: 'mails' | 'reset' } | { name: 'advance'; ms: number } | Report;
type Report = { name: 'report'; id: string; type: ReportType; details?: EventDetails[ReportType] };

/** A status after which the client does not retry, so that a test fails with its cause and not with a timeout. */
const FAILED_DEPENDENCY = 424;

export function serveClients(create: () => Promise<TestClient>) {
  // Test files that run at the same time have a Miniflare each, and must not see each other's mails.
  const clients = new WeakMap<object, Promise<TestClient>>();

  function clientOf(miniflare: object): Promise<TestClient> {
    const client = clients.get(miniflare) ?? create();
    clients.set(miniflare, client);
    return client;
  }

  async function resultOf(call: Call, miniflare: object): Promise<unknown> {
    if (call.name === 'reset') return void clients.delete(miniflare);
    const { mails, advance, report, secret } = await clientOf(miniflare);
    if (call.name === 'advance') return advance(call.ms);
    // `report` simulates a provider event and returns the webhook's signed request, from which the event is read.
    if (call.name === 'report') return verifyEvent(await report(call, call.type, call.details), secret);
    return mails;
  }

  return async (request: Request, miniflare: object): Promise<Response> => {
    const { url, method, headers } = request;
    try {
      if (url === INBOX_URL) {
        const result = await resultOf((await request.json()) as Call, miniflare);
        return new Response(
          JSON.stringify({ result }, (_, value) => (value instanceof Uint8Array ? [...value] : value)),
        );
      }
      // Miniflare has a Request class of its own, which that of Node.js cannot copy.
      const init = { method, headers: [...headers], body: request.body && (await request.arrayBuffer()) };
      return await (await clientOf(miniflare)).binding.fetch(url, init);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      // The app's client does not show the text of such a response.
      if (url !== INBOX_URL) console.error(`sealpost/testing: ${message}`);
      return new Response(message, { status: FAILED_DEPENDENCY });
    }
  };
}
