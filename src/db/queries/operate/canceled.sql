-- Reads the result of canceling the mail :id with the reason code :cause, at the end of that transaction.
--
-- {mail_and_resends} defines the table `mail`: the mail :id, and the mails that operators sent in its place.
WITH {mail_and_resends}
SELECT
  o.id, o.status, o.cause,
  -- Whether this transaction canceled the mail.
  o.updated_at = :now AND o.cause = :cause AS was_changed,
  -- Whether the mail shares one provider request with other mails. Only then do these two columns differ.
  coalesce(o.request_id <> o.idempotency_key, 0) AS is_in_batch,
  -- The state that is reported for :id as a whole.
  reported.status AS reported_status, reported.cause AS reported_cause
FROM mail
CROSS JOIN outbox o ON o.id = mail.id
-- {reported_mail_seq} picks the mail whose state is reported for `o`: itself, or one that an operator sent
-- in its place.
CROSS JOIN outbox reported ON reported.seq = (SELECT {reported_mail_seq} FROM outbox o WHERE o.id = :id)
-- The caller bases its response on the last row. This order makes that a mail that is still unfinished (`relay_at` is
-- set), or else a canceled one, or else the newest.
ORDER BY o.relay_at IS NOT NULL, o.cause = :cause, o.seq
