// What wrangler.jsonc binds, and what is set beside it.
declare module 'cloudflare:workers' {
  export const env: {
    /** The service binding to the outbox. */
    SEALPOST: { fetch: typeof fetch };
    /** A producer token of the outbox. It stays on the server. */
    SEALPOST_TOKEN: string;
    /** What signs the outbox's events for this app. */
    SEALPOST_WEBHOOK_SECRET: string;
    NEWS: { getByName(name: string): { fetch(request: Request): Promise<Response>; tell(mailId: string): Promise<void> } };
    /** Where the outbox is reached by HTTP instead: on a developer's machine. */
    SEALPOST_URL?: string;
    /** "yes" opens the managers' pages to everybody: on a developer's machine. */
    OPEN_MANAGERS_PAGES?: string;
    FORM_LIMITER?: { limit(visitor: { key: string }): Promise<{ success: boolean }> };
  };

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
