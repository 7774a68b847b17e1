-- Query: five independent checks for mails and events that did not get through.
-- Each gives an alarm's code and a figure. If all is well, the figure is 0 or NULL, or there is no row.
--
-- A family is a kind of mail. The view `unreached_mails` has the mails that ended without reaching anybody, and
-- `settled_at` is when a mail ended. Every LIMIT of 200 or 1000 only bounds the rows that are read.

-- The families in which a mail was stopped in the last hour (since :limited_since) because its recipient had had too
-- many. Counting families, not mails, keeps a looping app from triggering report after report.
SELECT
  'recipient_limit',
  (
    -- List the distinct families by jumping from one to the next in an index.
    WITH RECURSIVE stopped (name) AS (
      SELECT min(family)
      FROM outbox_recipient_counts
      WHERE stopped_at IS NOT NULL
      UNION ALL
      SELECT (
        SELECT min(family)
        FROM outbox_recipient_counts
        WHERE stopped_at IS NOT NULL AND family > name
      )
      FROM stopped
      WHERE name IS NOT NULL
    )
    SELECT count(*)
    FROM stopped
    WHERE EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE family = name AND stopped_at > :limited_since)
  )
-- This index lookup (`> ''` matches every family) skips the work in the usual case that no mail was stopped.
WHERE EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL AND family > '')

UNION ALL
-- Events that an app's webhook has failed to accept, and that have waited since :late_since or longer.
-- {failing_deliveries} selects the failed events, and ends in a WHERE clause that the AND extends.
SELECT 'webhook_fails', (SELECT count(*) FROM ({failing_deliveries} AND since <= :late_since LIMIT 1000))

UNION ALL
-- Mails that reached their deadline after a failed attempt.
SELECT 'mails_expired', count(*)
FROM (
  SELECT 1
  FROM unreached_mails
  WHERE status = 'expired'
    AND settled_at > :day_ago
    AND EXISTS (
      SELECT 1
      FROM attempts a
      -- 'window_missed' only means that the deadline had passed, which is no failure of the provider.
      WHERE a.outbox_id = unreached_mails.id AND a.error <> 'window_missed'
    )
  LIMIT 1000
)

UNION ALL
-- Families in which most mails fail: ten have failed within a day, and fewer than five were sent in the meantime.
-- Each family's failures are numbered from the latest, so that stretch of time begins with the one in `place` 10.
SELECT 'mails_failing', count(*)
FROM (
  SELECT family, settled_at, row_number() OVER (PARTITION BY family ORDER BY settled_at DESC) AS place
  FROM (
    SELECT family, status, settled_at
    FROM unreached_mails
    WHERE settled_at > :day_ago
    ORDER BY settled_at DESC
    LIMIT 200
  )
  WHERE status = 'failed'
) AS tenth_failure
WHERE place = 10
  -- Fewer than five were sent if none is left after skipping four.
  AND NOT EXISTS (
    SELECT 1
    FROM (
      SELECT family
      FROM outbox INDEXED BY outbox_sent
      WHERE status = 'sent' AND settled_at > tenth_failure.settled_at
      LIMIT 1000
    ) AS sent_since
    WHERE sent_since.family = tenth_failure.family
    LIMIT 1 OFFSET 4
  )

UNION ALL
-- Mails whose rows have vanished from the database. The rows are counted daily into `reconciliations`, where
-- `accepted` is the number of missing ones that an operator has already accounted for.
SELECT
  'rows_missing',
  (
    SELECT max(
      0,
      -- `recorded` is all mails ever stored, and `counted` those that exist or were deleted on purpose.
      recorded - counted - coalesce(
        (SELECT accepted FROM reconciliations WHERE accepted IS NOT NULL ORDER BY day DESC LIMIT 1), 0
      )
    )
    FROM reconciliations
    ORDER BY day DESC
    LIMIT 1
  )
