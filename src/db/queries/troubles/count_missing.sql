-- Counts, for the alarm :code that has just ended, the mails since :since that are still wanted and have not arrived.
-- One without a result counts from :late_since on. Under `results_missing`, every provider should have reported one.
WITH reading (is_due) AS (VALUES (true)),
reporting AS MATERIALIZED (
  {reporting_providers}
  UNION SELECT value, NULL FROM json_each(:providers) WHERE :code = 'results_missing' AND value <> 'smtp'
)
UPDATE outbox_ended_alarms
SET missing = (
  SELECT count(*) FROM ({missing_mails}) CROSS JOIN outbox_missed_by o USING (seq)
  WHERE (status <> 'sent' OR delivery IN ('failed', 'suppressed', 'bounced') OR settled_at <= :late_since) AND {is_owed}
)
WHERE until = :until AND code = :code
