-- dead_letter -> canceled: its copy takes its place, so nothing may bring it back.
UPDATE outbox
SET status = 'canceled', cause = 'replaced_by_copy', last_error = NULL, dead_class = NULL, settled_at = :now,
  suspect = 0, updated_at = :now
WHERE id = :id AND status = 'dead_letter'
