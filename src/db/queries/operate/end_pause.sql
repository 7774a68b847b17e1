-- The pause runs out now, also during a probe: that one may have begun before the cause was mended. No strikes
-- means lifted: its reason is not known to hold until a call fails again.
UPDATE pauses SET until = :now, strikes = 0, probe_token = NULL
WHERE scope = :scope AND (until > :now OR strikes > 0 OR probe_token IS NOT NULL)
