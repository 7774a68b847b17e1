// Keeps the mails on a page up to date without polling. The app sends a mail's id over a WebSocket whenever Sealpost
// reports an event, and the page then fetches that mail's status.
import type { Mail } from '../mails';

/** The pause before reconnecting. It doubles after each failure. */
const PAUSE_MS_MIN = 1_000;
const PAUSE_MS_MAX = 30_000;
/** The most mails in one status request. */
const IDS_MAX = 100;
/** The minimum time between two status requests, because the events of many mails arrive in a burst. */
const REFRESH_INTERVAL_MS = 300;

/**
 * Calls `show` with the current state of all mails after each connect, since events may have been missed, and then with
 * each mail that has a new event. Events arrive in any order, so they only trigger a status request. Returns a function
 * that stops following.
 */
export function follow(ids: string[], show: (mails: Mail[]) => void): () => void {
  const following = new AbortController();
  const staleIds = new Set<string>();
  let socket: WebSocket;
  let isRefreshing = false;
  let pauseMs = PAUSE_MS_MIN;

  async function refresh(changedIds: string[]) {
    for (const id of changedIds) staleIds.add(id);
    if (isRefreshing) return;
    isRefreshing = true;
    try {
      while (staleIds.size > 0) {
        const batch = [...staleIds].slice(0, IDS_MAX);
        for (const id of batch) staleIds.delete(id);
        const response = await fetch(`/status?ids=${batch.join(',')}`, { signal: following.signal });
        if (!response.ok) throw new Error(`the app responded with ${response.status}`);
        show(await response.json());
        pauseMs = PAUSE_MS_MIN;
        await new Promise((resolve) => setTimeout(resolve, REFRESH_INTERVAL_MS));
      }
    } catch {
      // Closing causes a reconnect, which fetches the status of all mails.
      socket.close();
    }
    isRefreshing = false;
  }

  function connect() {
    if (following.signal.aborted) return;
    socket = new WebSocket(`${location.origin.replace('http', 'ws')}/news`);
    socket.onopen = () => refresh(ids);
    socket.onmessage = ({ data }) => refresh(ids.filter((id) => id === data));
    socket.onclose = () => {
      setTimeout(connect, pauseMs);
      pauseMs = Math.min(pauseMs * 2, PAUSE_MS_MAX);
    };
  }

  connect();
  return () => {
    following.abort();
    socket.close();
  };
}
