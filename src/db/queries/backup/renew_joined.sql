-- Renews the state of each id that a kept mail has joined.
WITH {returning_keys}
UPDATE outbox SET {renew_id_status}
WHERE id IN (SELECT o.first_id FROM returning_keys CROSS JOIN outbox o USING (id) WHERE fate = 'joins')
