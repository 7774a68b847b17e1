-- All pauses. An expired pause stays until a probe has proved that its fault is gone. After a lift any mail may probe.
SELECT created_at, scope, reason, until, iif(strikes = 0, 0, mail_probes_at) AS mail_probes_at,
  coalesce(mail_failed_at, created_at) AS mail_failed_at, probe_token IS NOT NULL AS probing FROM pauses
