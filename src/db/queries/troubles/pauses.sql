-- Lists the pauses, each with the family of the mail whose failure began it. The first columns are those of pauses.sql.
SELECT
  p.created_at, scope, reason, until, iif(strikes = 0, 0, mail_probes_at) AS mail_probes_at,
  coalesce(mail_failed_at, p.created_at) AS mail_failed_at, probe_token IS NOT NULL AS probing,
  set_by = 'operator' AS is_by_operator, strikes, earlier_reason, o.id AS outbox_id, o.family
FROM pauses p
LEFT JOIN outbox o ON o.id = p.outbox_id AND set_by = 'system'
ORDER BY scope
