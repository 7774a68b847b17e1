-- Deletes what is noted of a person's refused mails.
DELETE FROM outbox_refused_mails WHERE recipient_hash = :recipient_hash RETURNING 1
