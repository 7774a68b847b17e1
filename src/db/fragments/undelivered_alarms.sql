-- Query: four independent checks for mails and events that did not get through.
-- Each gives an alarm's code and a figure. If all is well, the figure is 0 or NULL, or there is no row.
--
-- The view `unreached_mails` has the mails that ended without reaching anybody, and `settled_at` is when a mail ended.
-- Every LIMIT of 1000 only bounds the rows that are read.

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
-- Mails that reached their deadline after a failed attempt, if nothing like them was sent since. If a stall or
-- a pause has cost them their time, that has the alarm, unless this one was there first.
SELECT 'mails_expired', sum(mails)
FROM (
  SELECT
    family, {provider_of_family} AS provider_scope,
    count(*) AS mails, max(created_at) AS last_created_at, max(was_refused) AS was_refused
  FROM (
    SELECT
      family, created_at,
      (
        SELECT max(a.outcome = 'refused')
        FROM attempts a
        -- The first two are no failures of the provider, and the third has its own alarm.
        WHERE a.outbox_id = unreached_mails.id
          AND a.error NOT IN ('window_missed', 'deferred_by_server', 'domain_not_verified')
      ) AS was_refused
    FROM unreached_mails
    WHERE status = 'expired' AND settled_at > :day_ago
    ORDER BY settled_at DESC
    LIMIT 1000
  )
  WHERE was_refused IS NOT NULL
  GROUP BY family
) AS expired
WHERE (
    EXISTS (SELECT 1 FROM alarms WHERE code = 'mails_expired' AND since < :now)
    OR NOT EXISTS (
      SELECT 1 FROM outbox_stalls
      WHERE scope IN (expired.family, provider_scope) AND coalesce(ended_at, :now) >= last_created_at
      UNION ALL
      SELECT 1 FROM pauses
      WHERE scope IN ('*', family)
        AND until > iif(reason IN (SELECT value FROM json_each(:transient_reasons)), :late_since, last_created_at)
    )
  )
  AND NOT EXISTS (
    SELECT 1
    FROM (
      SELECT family FROM outbox INDEXED BY outbox_sent WHERE status = 'sent' AND settled_at > last_created_at LIMIT 1000
    ) AS sent_since
    -- Only a refusal can be about one family.
    WHERE sent_since.family = expired.family OR NOT was_refused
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
        -- The earlier days are read only if mails are missing.
        iif(recorded > counted, NULL, 0),
        (SELECT accepted FROM reconciliations WHERE accepted IS NOT NULL ORDER BY day DESC LIMIT 1), 0
      )
    )
    FROM reconciliations
    ORDER BY day DESC
    LIMIT 1
  )
