-- Writes a line into the operator log, after the operation's change. If :subject is a mail, `was` is its state before
-- the change at :now, or its current state if that did not change.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT
  :now, :operator, :action, :subject,
  coalesce(
    (
      SELECT from_status
      FROM events
      WHERE outbox_id = :subject AND at = :now AND from_status IS NOT to_status
      ORDER BY seq DESC
      LIMIT 1
    ),
    (SELECT status FROM outbox WHERE id = :subject)
  ),
  :result, :note
