-- Reads the result of a cancellation, for the mail :id and each of its resends. `moved` means that this transaction
-- changed the mail, and `together` that it is in a batch request.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `request_id` differs from `idempotency_key` only for a mail in a batch request.
-- - `told` is the mail whose state is reported: `o` itself, or a mail that an operator sent in its place.
WITH {mail_and_resends}
SELECT
  o.id, o.status, o.cause,
  o.updated_at = :now AND o.cause = :cause AS moved,
  coalesce(o.request_id <> o.idempotency_key, 0) AS together,
  told.status AS id_status, told.cause AS id_cause
FROM mail
CROSS JOIN outbox o ON o.id = mail.id
CROSS JOIN outbox told ON told.seq = (SELECT {reported_mail_seq} FROM outbox o WHERE o.id = :id)
-- The last row is a mail that is still unfinished, or else one that was canceled, or else the newest.
ORDER BY o.relay_at IS NOT NULL, o.cause = :cause, o.seq
