-- Saves the operators' pauses of :families just before pause_bouncing.sql may overwrite them. drop_pause_copies.sql
-- then deletes the copies that were not needed.
--
-- `pauses_behind` holds operators' pauses that take over when the pause in force is lifted.
INSERT OR REPLACE INTO pauses_behind (scope, reason, until, created_at)
SELECT scope, reason, until, created_at
FROM pauses
WHERE scope IN (SELECT value FROM json_each(:families))
  AND set_by = 'operator'
  AND until > :now
  AND probe_token IS NULL
