-- Guard: refuses to record letterbox rows as mails if one was rewritten or deleted since it was read. :seen lists [id,
-- seq, edits] for each. A row that got its mail meanwhile does not count as changed. The letterbox is a table into
-- which apps write intents (requests for a mail) in their own transactions.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'letter'
FROM json_each(:seen) l
LEFT JOIN letterbox ON letterbox.id = l.value ->> 0
WHERE letterbox.seq IS NOT l.value ->> 1 OR (letterbox.outbox_id IS NULL AND letterbox.edits <> l.value ->> 2)
LIMIT 1
