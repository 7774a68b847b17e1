-- The `seq` of the mail whose state the app is told for the mail `o`: its own, or that of a copy that an operator made
-- in the place of this dead letter. That is the newest copy that was sent, or else that still may be, or else that the
-- app canceled, or else the newest.
-- A dead letter that an earlier version sent again tells its own state until it is canceled.
iif(o.status <> 'canceled', o.seq, (WITH RECURSIVE later (id, status, cause, settled_at, seq) AS (
      SELECT o.id, o.status, o.cause, o.settled_at, o.seq
      UNION ALL SELECT c.id, c.status, c.cause, c.settled_at, c.seq FROM later JOIN outbox c ON c.copy_of = later.id
      WHERE later.cause = 'replaced_by_copy' OR (later.status = 'canceled' AND later.settled_at > c.created_at))
    SELECT coalesce(max(seq) FILTER (WHERE status = 'sent'),
      max(seq) FILTER (WHERE status NOT IN ('failed', 'suppressed', 'expired', 'canceled', 'shadowed')),
      max(seq) FILTER (WHERE cause = 'canceled_by_producer'), max(seq)) FROM later))
