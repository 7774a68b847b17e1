-- Takes the unknown mails that a kept mail has joined off the list. They return to it if that one ends unsent.
WITH {returning_keys}
UPDATE outbox SET resolved_at = :now, updated_at = :now
WHERE id IN (SELECT id FROM mail WHERE fate = 'joins') AND +status = 'unknown' AND resolved_at IS NULL
