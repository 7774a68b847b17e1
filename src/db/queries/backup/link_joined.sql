-- Makes each kept mail a resend of the backup's mail for the same request. A trigger gives them one id.
WITH {returning_keys}
UPDATE outbox
SET (copy_of, resend) = (
  SELECT loaded.id, loaded.resend + 1
  FROM returning_keys CROSS JOIN outbox loaded ON loaded.id = loaded_id
  WHERE returning_keys.id = outbox.id AND fate = 'joins'
)
WHERE id IN (SELECT id FROM returning_keys WHERE fate = 'joins') AND copy_of IS NULL
