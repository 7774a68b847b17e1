-- Reads all pauses, to decide which mails may be sent. A pause suspends sending, typically after a fault, for its
-- `scope`: a kind of mail, a provider, or '*' for all mail. The row stays after its end time (`until`), until a probe
-- (a single test call) shows that the fault is gone.
SELECT
  created_at, scope, reason, until,
  -- From this time on, the probe is a real mail instead of a health check. If an operator has lifted the pause
  -- (`strikes` is 0), that applies at once.
  iif(strikes = 0, 0, mail_probes_at) AS mail_probes_at,
  -- When a real mail last failed with this fault.
  coalesce(mail_failed_at, created_at) AS mail_failed_at,
  probe_token IS NOT NULL AS probing
FROM pauses
