-- Holds back the newly recorded mails :ids that are due while their app's daily quota is used up. They wait until
-- release.sql frees them, or until their deadline. This only keeps a flood out of the queue: the consumer would hold
-- them too. `rule` is an item of :limits, the apps' daily quotas (`per_day`). :day is the UTC day, in days since 1970.
--
-- `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
UPDATE outbox AS o
SET
  status = 'retry', cause = 'app_limit',
  next_attempt_at = coalesce(not_after, :never),
  relay_at = coalesce(not_after, :never),
  updated_at = :now
WHERE id IN (SELECT value FROM json_each(:ids))
  AND status = 'pending'
  AND coalesce(not_before, 0) <= :now
  AND EXISTS (SELECT 1 FROM json_each(:limits) rule WHERE {used_today} >= {daily_ceiling})
