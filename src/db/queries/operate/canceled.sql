-- Reads the result of canceling the mail :id with the reason code :cause, at the end of that transaction.
--
-- {mail_and_resends} defines the table `mail`: the mail :id, and the mails that operators sent in its place.
WITH {mail_and_resends},
-- {reported_mail_seq} picks the one among them whose state is reported for :id as a whole.
reported_seq AS (SELECT {reported_mail_seq} FROM outbox o WHERE o.id = :id)
SELECT
  target.id, target.status, target.cause,
  target.updated_at = :now AND target.cause = :cause AS was_changed,
  -- A provider request for a single mail has that mail's idempotency key as its id.
  coalesce(target.request_id <> target.idempotency_key, 0) AS is_in_batch,
  reported.status AS reported_status, reported.cause AS reported_cause
FROM mail
CROSS JOIN outbox target ON target.id = mail.id
CROSS JOIN outbox reported ON reported.seq = (SELECT * FROM reported_seq)
-- The caller bases its response on the last row, so the most relevant mail comes last (false sorts before true).
ORDER BY
  -- A mail that is still unfinished,
  target.relay_at IS NOT NULL,
  -- or else a canceled one,
  target.cause = :cause,
  -- or else the newest.
  target.seq
