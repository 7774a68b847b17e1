-- Saves the operators' pauses of :families, just before pause_bouncing.sql may overwrite them with an automatic pause
-- for too many bounces. drop_pause_copies.sql then deletes the copies that were not needed.
--
-- - A family is a kind of mail, such as a password reset.
-- - `pauses_behind` holds operators' pauses that take over when the pause in force is lifted.
INSERT OR REPLACE INTO pauses_behind (scope, reason, until, created_at)
SELECT scope, reason, until, created_at
FROM pauses
WHERE scope IN (SELECT value FROM json_each(:families))
  AND set_by = 'operator'
  AND until > :now
  -- While a test send is running, `until` is the end of that test, not a time that an operator chose.
  AND probe_token IS NULL
