-- Postpones the next look-up of the mails that are being looked up, so that no other Worker picks them. A look-up
-- queries the provider about a mail whose outcome is `unknown`. With :due_only, only mails whose look-up is due count.
UPDATE outbox
SET look_up_at = :look_up_at
WHERE id IN (
  SELECT o.id
  FROM json_each(:ids) j
  JOIN outbox o ON o.id = j.value
  WHERE o.status = 'unknown' AND o.resolved_at IS NULL AND (:due_only = 0 OR coalesce(o.look_up_at, 0) <= :now)
)
