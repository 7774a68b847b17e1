-- Lifts a pause for an operator, by letting it expire now. A running probe (a test call) loses its token, because it
-- may have begun before the cause was fixed.
--
-- `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
UPDATE pauses
SET until = :now, strikes = 0, probe_token = NULL
WHERE scope = :scope AND (until > :now OR strikes > 0 OR probe_token IS NOT NULL)
