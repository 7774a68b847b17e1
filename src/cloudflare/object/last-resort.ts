// What an object gives up when it is full to the last page, so that a migration, a claim or the relay's pruning can run at all.
// These statements need neither a free page nor the newest schema.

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

/** The smaller loss comes first. */
export const LAST_RESORTS = [STEPS, LETTERS];
