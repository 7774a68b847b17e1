-- Cancels a dead letter (an unsent mail that waits for an operator) in the transaction in which an operator sends a
-- copy of it, so that only the copy can be sent.
--
-- `dead_class` says whose fault a dead letter was, `settled_at` is when a mail finished, and `suspect` marks a mail
-- that may have crashed a Worker.
UPDATE outbox
SET
  status = 'canceled', cause = 'replaced_by_copy', last_error = NULL, dead_class = NULL, settled_at = :now,
  suspect = 0, updated_at = :now
WHERE id = :id AND status = 'dead_letter'
