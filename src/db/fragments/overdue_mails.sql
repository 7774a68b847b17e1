-- Query, to be followed by a LIMIT: the due mails whose address is not blamed, the oldest first. The view `owed_mails`
-- has the unsent mails that are neither paused nor held back on purpose.
SELECT id, owed_since
FROM owed_mails
WHERE owed_since <= :now AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = owed_mails.id AND {blames_address})
ORDER BY owed_since
