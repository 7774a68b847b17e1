-- Selects the mails of :providers that are due for a look-up, which queries the provider about a mail that may or may
-- not have gone out (status 'unknown'). Mails that were never looked up come first, then those whose next look-up
-- (`look_up_at`) is due.
--
-- A mail is left out after :look_ups_max look-ups, or once an operator has sent it again (`resolved_at`).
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
