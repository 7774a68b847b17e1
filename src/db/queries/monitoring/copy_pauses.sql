-- Keeps an operator's pause from being lost when pause_bouncing.sql, which runs next, overwrites it.
--
-- Example: an operator has paused the newsletter (one of :families) until Friday, and now it is paused for too many
-- bounces. The operator's pause is copied to `pauses_behind`, and applies again if the new one is lifted before Friday.
-- drop_pause_copies.sql deletes the copies that were not needed.
INSERT OR REPLACE INTO pauses_behind (scope, reason, until, created_at)
SELECT scope, reason, until, created_at
FROM pauses
WHERE scope IN (SELECT value FROM json_each(:families))
  AND set_by = 'operator'
  AND until > :now
  -- While a test send is running, `until` is the end of that test, not a time that an operator chose.
  AND probe_token IS NULL
