-- Subquery: the apps that have mails waiting because their daily quota is used up.
--
-- The view `outbox_over_limit` lists those mails. A mail's `owner` there is its app's name followed by the API token
-- ids stored with the mail, so an app whose tokens have changed can be several owners. Each owner gets one result row:
--
-- - `name`: the owner.
-- - `seq`: the row number of the owner's first mail in line.
-- - `app`: the app's name.
(
  WITH RECURSIVE held (name) AS (
    -- `held` is a fast SELECT DISTINCT owner: it takes the first owner, and then always the next greater one, without
    -- reading all their mails. Its last row is NULL, which the join drops. `> ''` only makes SQLite use the index.
    SELECT *
    FROM (SELECT owner FROM outbox_over_limit WHERE owner > '' ORDER BY owner LIMIT 1)
    UNION ALL
    SELECT (SELECT owner FROM outbox_over_limit WHERE owner > name ORDER BY owner LIMIT 1)
    FROM held
    WHERE name IS NOT NULL
  )
  SELECT name, first_mail.seq, first_mail.app
  FROM held
  CROSS JOIN outbox first_mail
    -- A subquery that is used as a value gives its first row. Bulk mails are last in line.
    ON first_mail.seq = (SELECT seq FROM outbox_over_limit WHERE owner = name ORDER BY {sending_order}, seq)
)
