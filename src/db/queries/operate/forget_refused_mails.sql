-- Deletes the records of mails to a person that the API refused. This is a step of `sealpost forget`, which erases one
-- person's data.
DELETE FROM outbox_refused_mails
WHERE recipient_hash = :recipient_hash
RETURNING 1
