-- Records the result of posting the alarms :codes to ALARM_URL. :is_taken is true if the post succeeded, and
-- `reported_at` is when an alarm was last reported.
--
-- `post_state` is 2 before the first post, 1 after a failed post, and 0 after a successful one. An alarm that another
-- Worker has already posted stays at 0.
UPDATE alarms
SET post_state = NOT :is_taken, reported_at = iif(:is_taken, :now, reported_at)
WHERE code IN (SELECT value FROM json_each(:codes)) AND post_state IN (1, 2)
