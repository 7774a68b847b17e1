-- Subquery: the apps that have mails waiting because their daily quota is used up. Each row has the `seq` (row number)
-- of the app's next mail, `sample`.
--
-- The view `outbox_over_limit` lists those mails. Its `owner` is the app's name joined with the ids of its API tokens,
-- so an app appears once for each set of tokens.
--
-- `> ''` matches every value, and makes SQLite search an index instead of scanning.
(
  WITH RECURSIVE held (name) AS (
    -- Steps from one owner to the next in the index, without reading all their mails.
    SELECT *
    FROM (SELECT owner FROM outbox_over_limit WHERE owner > '' ORDER BY owner LIMIT 1)
    UNION ALL
    SELECT (SELECT owner FROM outbox_over_limit WHERE owner > name ORDER BY owner LIMIT 1)
    FROM held
    WHERE name IS NOT NULL
  )
  SELECT name, sample.seq, sample.app
  FROM held
  CROSS JOIN outbox sample
    ON sample.seq = (SELECT seq FROM outbox_over_limit WHERE owner = name ORDER BY bulk, priority, seq)
)
