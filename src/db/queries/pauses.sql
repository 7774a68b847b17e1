-- Reads all pauses, to decide which mails may be sent. An expired pause stays until a probe (a single test call) proves
-- that its fault is gone. A mail may be the probe from `mail_probes_at` on, or at once after a lift.
--
-- `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
SELECT
  created_at, scope, reason, until,
  iif(strikes = 0, 0, mail_probes_at) AS mail_probes_at,
  coalesce(mail_failed_at, created_at) AS mail_failed_at,
  probe_token IS NOT NULL AS probing
FROM pauses
