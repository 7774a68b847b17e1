-- Reads the result of canceling the mail :id with the reason code :cause, at the end of that transaction.
--
-- A cancellation also covers the mails that operators sent in place of :id, so there is one row for each covered mail
-- (`target`). For example, A failed and its replacement B is being sent: the rows are A and then B, and the caller
-- responds that the mail cannot be canceled at the moment.
--
-- {mail_and_resends} defines the table `mail`, which has the ids of the covered mails.
WITH {mail_and_resends},
-- The API shows one state for :id and its replacements, such as "sent" if any of them was sent. {reported_mail_seq}
-- picks the mail that supplies this state (`reported`), which is the same in every row.
reported_seq AS (SELECT {reported_mail_seq} FROM outbox o WHERE o.id = :id)
SELECT
  target.id, target.status, target.cause,
  target.updated_at = :now AND target.cause = :cause AS was_changed,
  -- A mail cannot be canceled once the provider may have accepted its batch request. A request is a batch unless its id
  -- is the mail's own idempotency key.
  coalesce(target.request_id <> target.idempotency_key, 0) AS is_in_batch,
  reported.status AS reported_status, reported.cause AS reported_cause
FROM mail
CROSS JOIN outbox target ON target.id = mail.id
CROSS JOIN outbox reported ON reported.seq = (SELECT * FROM reported_seq)
-- The caller bases its response on the last row, so the most relevant mail comes last (false sorts before true).
ORDER BY
  -- A mail that is still unfinished (only those have a `relay_at`),
  target.relay_at IS NOT NULL,
  -- or else a canceled one,
  target.cause = :cause,
  -- or else the newest.
  target.seq
