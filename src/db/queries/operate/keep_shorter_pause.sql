-- Runs before set_pause.sql when an operator pauses a :scope (a family, or all mail) that is already paused for another
-- reason. `pauses` has one row per scope, so the shorter pause is saved in `pauses_behind`.
--
-- Example: mail is paused until 14:00 for a migration, and somebody pauses it until 18:00 for an incident. The
-- migration's pause is saved, and applies again if the incident's is lifted at 13:00.
--
-- A family is a kind of mail, such as a password reset.
INSERT INTO pauses_behind (scope, reason, until, created_at)
-- Each value is that of the existing pause (a column) if it ends sooner, and otherwise that of the new one.
SELECT
  scope,
  iif(until < :until, reason, :reason),
  min(until, :until),
  iif(until < :until, created_at, :now)
FROM pauses
WHERE scope = :scope
  AND reason <> :reason
  AND until > :now
  -- A pause that a test call to the provider is checking is simply replaced.
  AND probe_token IS NULL
  -- Only an operator's pause is saved: the new one, or an existing one that an operator set.
  AND (until >= :until OR set_by = 'operator')
ON CONFLICT (scope, reason) DO UPDATE
SET until = max(until, excluded.until)
