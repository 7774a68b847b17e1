-- unknown -> unknown: the outcome stays unknown, but the mail needs no verdict any more.
UPDATE outbox
SET resolved_at = :now, cause = 'sent_again', updated_at = :now
WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL
