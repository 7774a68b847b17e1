-- Makes failed webhook deliveries due and resets their attempts, at an operator's request. :first and :last span either
-- one event, which must belong to the mail :outbox_id, or all events.
UPDATE outbox_deliveries
SET next_try_at = :now, tries = 0, since = :now, lease_token = NULL
WHERE event_seq IN (
  SELECT event_seq
  FROM outbox_deliveries
  WHERE event_seq BETWEEN :first AND :last
    AND tries > 0
    AND (:outbox_id IS NULL OR :outbox_id = (SELECT outbox_id FROM events WHERE seq = event_seq))
  ORDER BY event_seq
  LIMIT :rows_max
)
