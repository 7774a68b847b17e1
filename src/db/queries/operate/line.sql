-- Logs an operation on a mail, with the state that the mail had before a change at :now, or else its present state.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, :subject,
  coalesce((SELECT from_status FROM events WHERE outbox_id = :subject AND at = :now AND from_status IS NOT to_status
      ORDER BY seq DESC LIMIT 1),
      (SELECT status FROM outbox WHERE id = :subject)),
  :result, :note
WHERE 1
