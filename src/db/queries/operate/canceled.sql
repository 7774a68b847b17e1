-- The state of the mail and of its resends after a cancellation, each beside the state of the id.
WITH {mail_and_resends}
SELECT o.id, o.status, o.cause, o.updated_at = :now AND o.cause = :cause AS moved,
  coalesce(o.request_id <> o.idempotency_key, 0) AS together, told.status AS id_status, told.cause AS id_cause
FROM mail CROSS JOIN outbox o ON o.id = mail.id
  CROSS JOIN outbox told ON told.seq = (SELECT {in_its_place} FROM outbox o WHERE o.id = :id)
ORDER BY o.relay_at IS NOT NULL, o.cause = :cause, o.seq
