-- Holds back the newly stored mails :ids if they are due and their app has used up its daily quota (`rule`). They wait
-- until release.sql frees them, or until their deadline (`not_after`); :never is a time in the far future. This only
-- keeps a flood out of the queue, because the quota is checked again before sending.
--
-- - {used_today} is how much of the quota `rule` the app has used today.
-- - {daily_ceiling} is the usage at which `o` has to wait: the quota minus a reserve for more urgent mail.
-- - `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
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
