-- Unsubscribes a recipient from a family, by suppressing it permanently. A suppression of all families is another row
-- and stays untouched. A permanent suppression that is in force keeps its reason; one that was lifted or has an end is
-- replaced.
--
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO suppressions (recipient_hash, family, reason, fact_at, outbox_id, created_at)
SELECT recipient_hash, family, 'unsubscribed', :now, :id, :now
FROM {subscriber}
WHERE true
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  reason = excluded.reason, until = NULL, lifted_at = NULL, fact_at = excluded.fact_at,
  outbox_id = excluded.outbox_id, created_at = excluded.created_at
WHERE suppressions.lifted_at IS NOT NULL OR suppressions.until IS NOT NULL
