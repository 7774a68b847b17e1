-- unknown -> unknown: nobody knows more, and nobody is asked any more.
UPDATE outbox
SET resolved_at = :now, cause = 'sent_again', updated_at = :now
WHERE id = :id AND status = 'unknown' AND resolved_at IS NULL
