-- Records the result of posting the alarms :codes to ALARM_URL. :is_taken is true if the post succeeded, and `told_at`
-- is when an alarm was last reported.
--
-- `unheard` is 2 before the first post, 1 after a failed post, and 0 after a successful one. An alarm that another
-- Worker has already posted stays at 0.
UPDATE alarms
SET unheard = NOT :is_taken, told_at = iif(:is_taken, :now, told_at)
WHERE code IN (SELECT value FROM json_each(:codes)) AND unheard IN (1, 2)
