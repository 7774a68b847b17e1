-- Runs before set_pause.sql when an operator pauses a :scope (one kind of mail, or all mail) that is already paused for
-- another reason. `pauses` has one row per scope, which the longer pause gets. The shorter is saved in `pauses_behind`.
--
-- Example: mail is paused until 14:00 for a migration, and somebody pauses it until 18:00 for an incident. The
-- migration's pause is saved, and applies again if the incident's is lifted at 13:00.
--
-- The columns (`until`, `reason`) are the existing pause, and the parameters (:until, :reason) are the new one:
--
-- - The new pause ends no later than the existing one: the new one is saved.
-- - The existing pause ends first, and an operator set it: it is saved.
-- - The existing pause ends first, and Sealpost set it automatically: nothing is saved.
INSERT INTO pauses_behind (scope, reason, until, created_at)
SELECT
  scope,
  iif(until < :until, reason, :reason),
  min(until, :until),
  iif(until < :until, created_at, :now)
FROM pauses
WHERE scope = :scope
  AND reason <> :reason
  AND until > :now
  -- `probe_token` is set while a test call checks whether sending works again. The new pause then takes over the row
  -- even if it is shorter, so that a successful test cannot lift it, and nothing needs saving.
  AND probe_token IS NULL
  -- Only an operator's pause is saved, and the new one always is an operator's.
  AND (until >= :until OR set_by = 'operator')
ON CONFLICT (scope, reason) DO UPDATE
SET until = max(until, excluded.until)
