-- The raised alarms. A pause's alarm is left out as soon as the pause's reason is gone, even before the next tick.
WITH paused AS (SELECT iif(scope LIKE 'provider:%', 'provider_down', 'sending_paused') AS code, reason, created_at,
    outbox_id, scope, reason IN {rate_reasons} AS is_for_rate
  FROM pauses WHERE set_by = 'system' AND strikes > 0)
SELECT code, figure, since, told_at, coalesce(told_at = :now, 0) AS is_new, unheard,
  iif(code = 'app_limit', (SELECT replace(group_concat(DISTINCT app), ',', ', ') FROM {held_owners}), apps) AS apps,
  (SELECT reason FROM paused WHERE paused.code = alarms.code AND NOT is_for_rate ORDER BY created_at LIMIT 1) AS reason,
  (SELECT outbox_id FROM paused WHERE paused.code = alarms.code ORDER BY is_for_rate, created_at LIMIT 1) AS outbox_id,
  (SELECT group_concat(scope || ' (' || reason || ')', ', ') FROM paused
    WHERE paused.code = alarms.code AND is_for_rate) AS paused_families
FROM alarms
WHERE code NOT IN ('sending_paused', 'provider_down')
  OR EXISTS (SELECT 1 FROM paused WHERE paused.code = alarms.code AND created_at <= alarms.seen_at)
ORDER BY since, code LIMIT 100
