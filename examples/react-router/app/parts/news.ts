// Follows mails without polling: the page asks about a mail when the outbox has told the app of it.
import type { Mail } from '../mails';

/** The pause before a lost connection is made again. It doubles. */
const PAUSE_MS_MIN = 1_000;
const PAUSE_MS_MAX = 30_000;
/** Mails that one question can name. */
const IDS_MAX = 100;
/** The least time between two questions: a hundred mails bring their events in a burst. */
const GATHER_MS = 300;

/**
 * Calls `show` with mails as they stand: with all of them whenever it has connected, since news may have been missed, and then
 * with those of which there is news. Events come in any order, so they only say when to ask. Returns what ends it.
 */
export function follow(ids: string[], show: (mails: Mail[]) => void): () => void {
  const end = new AbortController();
  const stale = new Set<string>();
  let socket: WebSocket;
  let isAsking = false;
  let pauseMs = PAUSE_MS_MIN;

  async function ask(more: string[]) {
    for (const id of more) stale.add(id);
    if (isAsking) return;
    isAsking = true;
    try {
      while (stale.size > 0) {
        const some = [...stale].slice(0, IDS_MAX);
        for (const id of some) stale.delete(id);
        const answer = await fetch(`/status?ids=${some.join(',')}`, { signal: end.signal });
        if (!answer.ok) throw new Error(`the app answered ${answer.status}`);
        show(await answer.json());
        pauseMs = PAUSE_MS_MIN;
        await new Promise((resolve) => setTimeout(resolve, GATHER_MS));
      }
    } catch {
      // The next connection asks about all of them.
      socket.close();
    }
    isAsking = false;
  }

  function connect() {
    if (end.signal.aborted) return;
    socket = new WebSocket(`${location.origin.replace('http', 'ws')}/news`);
    socket.onopen = () => ask(ids);
    socket.onmessage = ({ data }) => ask(ids.filter((id) => id === data));
    socket.onclose = () => {
      setTimeout(connect, pauseMs);
      pauseMs = Math.min(pauseMs * 2, PAUSE_MS_MAX);
    };
  }

  connect();
  return () => {
    end.abort();
    socket.close();
  };
}
