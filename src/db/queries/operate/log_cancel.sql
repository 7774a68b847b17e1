-- Writes a line into the operator log for each mail that this transaction has canceled.
--
-- - `was` records the state before the operation.
-- - {mail_and_resends} defines the table `mail`: the mail :id, and the mails that operators sent in its place.
WITH {mail_and_resends}
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, 'intent_canceled', o.id,
  -- The state that the mail left at :now, or its current state if that did not change.
  coalesce(
    (
      SELECT from_status
      FROM events
      WHERE outbox_id = o.id AND at = :now AND from_status IS NOT to_status
      ORDER BY seq DESC
      LIMIT 1
    ),
    (SELECT status FROM outbox WHERE id = o.id)
  ),
  o.status, :note
FROM mail
CROSS JOIN outbox o ON o.id = mail.id
-- The cancellation has just written this time and cause to each mail that it changed.
WHERE o.updated_at = :now AND o.cause = :cause
