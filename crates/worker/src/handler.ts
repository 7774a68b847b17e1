// Hands an event to the app's `onEvent`, in the form that the client's `verifyEvent` gives.

interface Handler {
  onEvent?(event: object): Promise<unknown>;
}

/** A stub seems to have every method, so only the runtime's words tell a missing one. Either way the event is tried again. */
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
    await handler.onEvent({ id, ...event, ...(!event.data?.sealpost && { forwarded: true }) });
    return true;
  } catch (error) {
    if (MISSING.test(String(error))) return false;
    throw error;
  }
}
