-- pending -> retry, for new mails that are due while their app has no room. That only keeps a flood out of the queue:
-- the consumer would hold them too.
UPDATE outbox AS o SET status = 'retry', cause = 'app_limit', next_attempt_at = coalesce(not_after, :never),
  relay_at = coalesce(not_after, :never), updated_at = :now
WHERE id IN (SELECT value FROM json_each(:ids)) AND status = 'pending' AND coalesce(not_before, 0) <= :now
  AND EXISTS (SELECT 1 FROM json_each(:limits) rule WHERE {used_today} >= {daily_ceiling})
