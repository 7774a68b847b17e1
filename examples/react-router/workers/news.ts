// Passes the outbox's news on to the managers' pages that are open. It stores nothing, and costs nothing while it sleeps.
import { DurableObject, env } from 'cloudflare:workers';

export class News extends DurableObject {
  /** Takes the WebSocket of a page. */
  fetch(): Response {
    const [page, ours] = Object.values(new WebSocketPair()) as [WebSocket, WebSocket];
    this.ctx.acceptWebSocket(ours);
    return new Response(null, { status: 101, webSocket: page });
  }

  /** Tells each page that something has happened to a mail. */
  tell(mailId: string): void {
    for (const socket of this.ctx.getWebSockets()) if (socket.readyState === WebSocket.OPEN) socket.send(mailId);
  }
}

/** The one that all pages share. */
export function news() {
  return env.NEWS.getByName('managers');
}
