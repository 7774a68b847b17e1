-- Selects the mails that are due for a look-up. When a provider's response is lost, a mail can end in the status
-- 'unknown', and a look-up asks the provider whether it went out. Only mails of :providers are selected. A mail is left
-- out after :look_ups_max look-ups, or once an operator has sent it again (`resolved_at`).
--
-- The two halves differ only in `look_up_at`, the time of the next look-up. Each reads one range of the index on
-- (look_up_at, seq), and stops at :rows_max.
--
-- 1. Mails that were never looked up. Their time is NULL, which sorts first in the result.
-- 2. Mails whose time has come, the longest overdue first.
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
