-- Marks the mails that are about to lose their keys, so that no operator sends them again.
WITH {returning_keys}
UPDATE outbox SET called_off_at = :now
WHERE id IN (SELECT id FROM mail WHERE fate = 'displaces') AND +status <> 'canceled'
