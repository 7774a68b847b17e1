-- Lets the pause expire now, even during a probe, which may have begun before the cause was fixed. Zero strikes means
-- lifted: the reason is not known to apply until a call fails again.
UPDATE pauses SET until = :now, strikes = 0, probe_token = NULL
WHERE scope = :scope AND (until > :now OR strikes > 0 OR probe_token IS NOT NULL)
