-- Logs that something of a letter is revealed, if there is a letter to show.
INSERT INTO operator_log (at, operator, action, subject, was, result, note)
SELECT :now, :operator, :action, id, status, 'shown', :note
FROM outbox
WHERE id = :id AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = :id)
