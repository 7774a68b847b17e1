// A Durable Object that notifies the managers' open pages of mail events over WebSockets. It stores nothing, and costs
// nothing while it hibernates.
import { DurableObject, env } from 'cloudflare:workers';

export class News extends DurableObject {
  /** Accepts a page's WebSocket. */
  fetch(): Response {
    const [page, server] = Object.values(new WebSocketPair()) as [WebSocket, WebSocket];
    this.ctx.acceptWebSocket(server);
    return new Response(null, { status: 101, webSocket: page });
  }

  /** Notifies each page that this mail has a new event. */
  tell(mailId: string): void {
    for (const socket of this.ctx.getWebSockets()) if (socket.readyState === WebSocket.OPEN) socket.send(mailId);
  }
}

/** Returns the single instance that all pages share. */
export function news() {
  return env.NEWS.getByName('managers');
}
