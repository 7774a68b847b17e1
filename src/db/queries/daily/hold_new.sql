-- Keeps a flood of mail out of the queue once an app has used up its daily quota. Those of the newly stored mails :ids
-- that are due are held back until release.sql frees them. The quota is checked again before sending.
UPDATE outbox AS o
SET
  status = 'retry', cause = 'app_limit',
  -- Postpone both sending and queueing (`relay_at`) to the mail's deadline, or else to the far future (:never).
  next_attempt_at = coalesce(not_after, :never),
  relay_at = coalesce(not_after, :never),
  updated_at = :now
WHERE id IN (SELECT value FROM json_each(:ids))
  AND status = 'pending'
  AND coalesce(not_before, 0) <= :now
  -- Under the app's `quota`, today's usage has reached the limit for this mail. That limit, {daily_ceiling}, is
  -- the quota minus a reserve for more urgent mail.
  AND EXISTS (SELECT 1 FROM json_each(:limits) quota WHERE {used_today} >= {daily_ceiling})
