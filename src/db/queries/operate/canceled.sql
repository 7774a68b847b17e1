-- The state of the mail and of its resends after a cancellation.
WITH RECURSIVE {mail_and_resends}
SELECT o.id, o.status, o.cause, o.updated_at = :now AND o.cause = :cause AS moved,
  coalesce(o.request_id <> o.idempotency_key, 0) AS together
FROM mail CROSS JOIN outbox o ON o.id = mail.id
ORDER BY o.relay_at IS NOT NULL, o.cause = :cause, o.seq
