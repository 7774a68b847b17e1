-- Moves on to the next :rows_max counts of `max_per_recipient`, for prune_counts.sql. They are walked in the order of
-- their mails' ids, because an index by age would cost each mail a written row.
--
-- The last page has no `counts_until`, and the next pass then begins at :next_pass_at.
UPDATE relay_health
SET
  counts_after = coalesce(counts_until, ''),
  counts_until = (
    SELECT outbox_id
    FROM outbox_recipient_counts
    WHERE outbox_id > coalesce(counts_until, '')
    ORDER BY outbox_id
    LIMIT 1 OFFSET :rows_max - 1
  ),
  counts_due_at = :next_pass_at
WHERE id = 1
  AND (counts_until IS NOT NULL OR coalesce(counts_due_at, 0) <= :now)
  AND EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE outbox_id > '')
