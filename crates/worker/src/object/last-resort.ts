// How an object goes on that was filled to its last pages without a reserve: what it gives up, and how little work it begins.

const LETTERS_MAX = 100;
const EVENTS_MAX = 10_000;

/** The letters of the oldest finished mails, which pruning would take next. */
const LETTERS = `DELETE FROM letters WHERE outbox_id IN (SELECT id FROM outbox INDEXED BY outbox_prunable
  CROSS JOIN letters ON outbox_id = id WHERE settled_at > 0 AND pruned_at IS NULL ORDER BY settled_at LIMIT ${LETTERS_MAX})`;

/** The steps towards a call, which only a mail's history shows. The feed needs those of copies, and the newest row for its cursor. */
const STEPS = `DELETE FROM events WHERE seq IN (SELECT e.seq FROM (SELECT * FROM events ORDER BY seq DESC LIMIT ${EVENTS_MAX} OFFSET 1) e
  CROSS JOIN outbox o ON o.id = e.outbox_id
  WHERE e.to_status IN ('pending', 'enqueued', 'processing') AND e.cause IN ('recorded', 'published', 'claimed')
    AND coalesce(o.copy_of, o.resend_of) IS NULL)`;

/** They need neither a free page nor the newest schema. The smaller loss comes first. */
export const LAST_RESORTS = [STEPS, LETTERS];

/** A step of sending, by a piece of its statement, and the bytes that it must leave for later steps, for outcomes and for a backup. */
const PUBLICATION = { text: "cause = 'published'", leaves: 400_000 };
const CLAIM = { text: "cause = 'claimed'", leaves: 100_000 };
const CALL = { text: 'INSERT INTO attempts', leaves: 60_000 };

/** The free bytes that a claim needs for each mail, and for each byte of their letters. */
const CLAIM_NEEDS = { mails_max: 8_000, bytes_max: 4 };
const CLAIM_LIMITS = /("name":"(mails_max|bytes_max)","value":\{"type":"integer","value":")(\d+)/g;

/** Whether a request has left too few bytes. A mail whose publication is not marked is sent all the same. */
export function takesTooMuch(request: string, free: number): boolean {
  return [PUBLICATION, CLAIM, CALL].some(({ text, leaves }) => free < leaves && request.includes(text));
}

/** Lowers a claim's limits to what can be frozen. Its consumer cannot know that, and it always gets one request. */
export function fitted(request: string, free: number): string {
  if (!Number.isFinite(free) || !request.includes(CLAIM.text)) return request;
  const lowered = (_: string, start: string, name: keyof typeof CLAIM_NEEDS, limit: string): string =>
    start + Math.min(Number(limit), Math.max(1, Math.floor((free - CLAIM.leaves) / CLAIM_NEEDS[name])));
  return request.replace(CLAIM_LIMITS, lowered);
}
