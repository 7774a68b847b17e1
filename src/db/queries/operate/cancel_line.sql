-- Writes a line into the operator log for each mail that this transaction has canceled.
--
-- `was` records the state before the operation.
WITH {mail_and_resends}
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, 'intent_canceled', o.id,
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
WHERE o.updated_at = :now AND o.cause = :cause
