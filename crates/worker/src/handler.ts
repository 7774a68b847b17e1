// Delivers an event by calling the app's `onEvent` method over a service binding, instead of posting a webhook. The
// event has the same shape as the result of the client's `verifyEvent`.

interface Handler {
  onEvent?(event: object): Promise<unknown>;
}

/**
 * An RPC stub appears to have every method, so only the error's text reveals a missing one. The event is retried
 * whether the method is missing or has failed.
 */
const MISSING = /does not implement.*onEvent/;

/** Resolves with true once the handler has returned, and with false if there is none. Rejects if it failed. */
export async function callHandler(
  env: Record<string, Handler | undefined>,
  binding: string,
  id: string,
  body: string,
): Promise<boolean> {
  const handler = env[binding];
  if (!handler?.onEvent) return false;
  const event = JSON.parse(body) as { data?: { sealpost?: object } };
  try {
    // An event without `data.sealpost` was forwarded unchanged from the provider: Sealpost did not send that mail.
    await handler.onEvent({ id, ...event, ...(!event.data?.sealpost && { forwarded: true }) });
    return true;
  } catch (error) {
    if (MISSING.test(String(error))) return false;
    throw error;
  }
}
