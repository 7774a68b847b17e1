-- Reads what `/health` shows an operator, as one row. It uses only indexes, and its counts stop at 1000.
--
-- Bulk mails, such as newsletters, are put into the queue gradually, so they have figures of their own. {bulk_families}
-- defines the table of that name: the families in which such mails are waiting.
WITH RECURSIVE {bulk_families}
SELECT
  (SELECT applied_at FROM schema_migrations WHERE version = 1) AS created_at,
  (SELECT owed_since FROM ({overdue_mails} LIMIT 1)) AS oldest_due_at,
  (
    -- The view `bulk_waiting` has the bulk mails that wait to be queued, and `relay_at` is when each is due for that.
    -- Taking the earliest of each family first needs only one index lookup per family.
    SELECT min((SELECT min(relay_at) FROM bulk_waiting WHERE family = bulk_families.family AND relay_at <= :now))
    FROM bulk_families
  ) AS bulk_due_at,
  -- The number of mails in that view. {bulk_by_domain} selects the same rows through a fixed index. `> ''` matches
  -- every family, and makes SQLite search that index instead of scanning.
  (SELECT count(*) FROM (SELECT 1 FROM {bulk_by_domain} WHERE family > '' LIMIT 1000)) AS bulk_waiting,
  -- {unresolved_mails} selects the mails that may or may not have been sent, and wait for an operator's decision.
  (SELECT count(*) FROM ({unresolved_mails} LIMIT 1000)) AS unknown
