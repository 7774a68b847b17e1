// Judges the replies of mail servers in a list of bounces, for `sealpost suppress --file`. The reader is the Worker's
// own (`src/provider/blame/listed.rs`), which runs here as Wasm.
import { program } from '../lib/parser.mjs';

/** As much as the Worker reads of an event's reply. */
const REPLY_CHARS_MAX = 4_096;
/** How many texts are remembered with their result. */
const REMEMBERED_TEXTS_MAX = 50_000;
const ADDRESS = /[\w.+=-]{1,64}@[\w.-]+/g;

export interface Reply {
  verdict: 'dead' | 'full' | 'sender' | 'temporary' | 'listed' | 'unstated' | 'other';
  /** Whether the text has the codes of a reply. One without them may be a person's reason for leaving. */
  hasCode: boolean;
}

export type ReplyReader = (text: string) => Reply;

/** Returns a reader for one file. Most replies of a list differ only in their address, so each kind is read once. */
export function replyReader(): ReplyReader {
  const { readReply } = program();
  const remembered = new Map<string, Reply>();
  return (text) => {
    const kind = text.slice(0, REPLY_CHARS_MAX).replace(ADDRESS, 'a@b');
    const known = remembered.get(kind);
    if (known) return known;
    const reply: Reply = JSON.parse(readReply(kind));
    if (remembered.size < REMEMBERED_TEXTS_MAX) remembered.set(kind, reply);
    return reply;
  };
}
