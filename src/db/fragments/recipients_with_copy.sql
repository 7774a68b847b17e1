-- Query: the recipients of the mail `o` who would get it twice if it were retried. They have another copy that was
-- sent or still may be, or a newer one that the same statement could retry. Copies of an unsent mail share its
-- `first_id`.
--
-- A sole recipient has no row in `outbox_recipients`. A unary plus keeps SQLite from using an index on that column.
SELECT coalesce(other.recipient_hash, copy.recipient_hash) AS recipient_hash
FROM outbox copy
LEFT JOIN outbox_recipients other ON other.outbox_id = copy.id
WHERE copy.first_id = o.first_id AND +copy.seq <> o.seq AND +copy.copy_of IS NOT NULL
  AND (
    +copy.status = 'sent' OR +copy.relay_at IS NOT NULL
    OR (+copy.status = 'unknown' AND (+copy.resolved_at IS NULL OR +copy.seq > o.seq))
    OR (+copy.seq > o.seq AND +copy.status = o.status AND +copy.cause NOT GLOB 'canceled_by_*')
  )
  AND coalesce(other.recipient_hash, copy.recipient_hash) IN (
    SELECT o.recipient_hash
    UNION ALL
    SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = o.id
  )
