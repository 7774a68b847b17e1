-- The `seq` of the mail whose state the app is told for the mail `o`: its own, or that of a copy that an operator made
-- in the place of this dead letter. That is the newest copy that was sent, or else that still may be, or else the newest.
iif(o.cause <> 'replaced_by_copy', o.seq, (WITH RECURSIVE later (id, status, cause, seq) AS (
      SELECT o.id, o.status, o.cause, o.seq
      UNION ALL SELECT c.id, c.status, c.cause, c.seq FROM later JOIN outbox c ON c.copy_of = later.id
      WHERE later.cause = 'replaced_by_copy')
    SELECT coalesce(max(seq) FILTER (WHERE status = 'sent'),
      max(seq) FILTER (WHERE status NOT IN ('failed', 'suppressed', 'expired', 'canceled', 'shadowed')),
      max(seq)) FROM later))
