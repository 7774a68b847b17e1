-- Logs that an operator views personal data of the mail :id, if its content still exists.
--
-- - `letters` holds each mail's content.
-- - `was` records the state before the operation.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, id, status, 'shown', :note
FROM outbox
WHERE id = :id AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = :id)
