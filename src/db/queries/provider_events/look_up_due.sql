-- Selects the mails of :providers that are due for a look-up. A look-up queries the provider about a mail whose outcome
-- is `unknown`. Mails that were never looked up come first, and those looked up :look_ups_max times are left out.
SELECT id
FROM (
  SELECT *
  FROM (
    SELECT id, look_up_at, seq
    FROM outbox o
    WHERE status = 'unknown'
      AND resolved_at IS NULL
      AND look_up_at IS NULL
      AND look_ups < :look_ups_max
      -- {look_up_provider} is the name of the provider to query about the mail `o`.
      AND {look_up_provider} IN (SELECT value FROM json_each(:providers))
    ORDER BY seq
    LIMIT :rows_max
  )
  UNION ALL
  SELECT *
  FROM (
    SELECT id, look_up_at, seq
    FROM outbox o
    WHERE status = 'unknown'
      AND resolved_at IS NULL
      AND look_up_at <= :now
      AND look_ups < :look_ups_max
      AND {look_up_provider} IN (SELECT value FROM json_each(:providers))
    ORDER BY look_up_at, seq
    LIMIT :rows_max
  )
)
ORDER BY look_up_at, seq
LIMIT :rows_max
