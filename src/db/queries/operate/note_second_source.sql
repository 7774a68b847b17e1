-- Runs after suppress.sql, which leaves a longer block as it is. If a provider's event has set that block, the history
-- gets the operator's or the import's block too, so that lifting the bounces of an incident does not end it.
--
-- A repetition adds nothing. Nor does an imported complaint about a complaint.
INSERT INTO suppression_history (recipient_hash, family, change, reason, until, at)
SELECT s.recipient_hash, '*', 'suppressed', :reason, listed.value, :now
FROM json_each(:ends) listed
CROSS JOIN suppressions s ON s.recipient_hash = listed.key AND s.family = '*'
WHERE '*' IN (SELECT value FROM json_each(:families))
  AND s.outbox_id IS NOT NULL AND {suppression_in_force}
  AND NOT (s.reason = 'complained' AND :reason = 'complained')
  AND NOT EXISTS (
    SELECT 1 FROM suppression_history noted
    WHERE noted.recipient_hash = s.recipient_hash AND noted.family = '*' AND noted.change = 'suppressed'
      AND noted.outbox_id IS NULL AND noted.at >= s.created_at
      AND coalesce(noted.until, 9223372036854775807) >= coalesce(listed.value, 9223372036854775807)
  )
