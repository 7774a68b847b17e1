-- Subquery: the apps that have mails waiting because their daily quota is used up. The view `outbox_over_limit` lists
-- those mails. Each result row has:
--
-- - `app`: the app's name.
-- - `name`: the view's `owner`, which is that name plus the app's API token ids. Each set of tokens gets a row.
-- - `seq`: the row number of the first mail in line.
(
  WITH RECURSIVE held (name) AS (
    -- Step from one owner to the next without reading all their mails. `> ''` only makes SQLite use the index.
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
    ON first_mail.seq = (SELECT seq FROM outbox_over_limit WHERE owner = name ORDER BY bulk, priority, seq)
)
