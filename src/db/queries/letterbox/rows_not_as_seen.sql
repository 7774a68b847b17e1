-- An app can request a mail by inserting a row into the table `letterbox`, within its own transaction. This statement
-- aborts the transaction that turns such rows into mails, if one was rewritten or deleted since it was read.
--
-- Each item `l` of :seen is [id, seq, edits] as read. `seq` differs if the row was deleted or inserted anew, and
-- `edits` if it was updated. Updates are ignored once the row has its mail (`outbox_id`).
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
-- label.
INSERT INTO guards (broken)
SELECT 'letter'
FROM json_each(:seen) l
LEFT JOIN letterbox ON letterbox.id = l.value ->> 0
WHERE letterbox.seq IS NOT l.value ->> 1 OR (letterbox.outbox_id IS NULL AND letterbox.edits <> l.value ->> 2)
LIMIT 1
