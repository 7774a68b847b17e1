-- Forgets the providers' quotas when an operator lifts :scope, unless its pause has another cause than their refusal.
-- A family without a pause may be a typing mistake.
UPDATE outbox_quotas
SET known_until = 0
WHERE known_until > :now
  AND coalesce(
    (
      SELECT max(strikes = 0 OR (set_by = 'system' AND reason NOT IN {rate_reasons} AND created_at <= refused_at))
      FROM pauses
      WHERE scope = :scope OR scope IN (SELECT value FROM json_each(:families)) AND {is_lifted_with_scope}
    ),
    :scope = '*'
  )
