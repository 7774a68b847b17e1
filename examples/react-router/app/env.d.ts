// What wrangler.jsonc binds, and what is set beside it.
declare module 'cloudflare:workers' {
  export const env: {
    /** The service binding to the outbox. */
    SEALPOST: { fetch: typeof fetch };
    NEWS: { getByName(name: string): { fetch(request: Request): Promise<Response>; tell(mailId: string): Promise<void> } };
    /** "yes" opens the managers' pages of the built app to everybody: for tests and previews. */
    OPEN_MANAGERS_PAGES?: string;
    FORM_LIMITER?: { limit(visitor: { key: string }): Promise<{ success: boolean }> };
  };

  export class WorkerEntrypoint {}

  export class DurableObject {
    protected ctx: { acceptWebSocket(socket: WebSocket): void; getWebSockets(): WebSocket[] };
  }
}

declare class WebSocketPair {
  0: WebSocket;
  1: WebSocket;
}

interface ResponseInit {
  webSocket?: WebSocket;
}
