-- Query, to be followed by ORDER BY `owed_since`: the mails that were due by :due_by, and have no reason to wait. The
-- view `owed_mails` has the unsent mails that are not held back on purpose.
SELECT id, owed_since
FROM owed_mails
WHERE owed_since <= :due_by AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = owed_mails.id AND {is_wait_excused})
