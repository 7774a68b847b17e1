-- Records whether ALARM_URL accepted (:is_taken) the post of the alarms :codes. `unheard` is 0 if nothing is left to
-- post to ALARM_URL, 1 if the last post failed, and 2 if the alarm has not been posted yet. An alarm that another
-- Worker has posted successfully stays at 0. `told_at` is when it was last reported.
UPDATE alarms
SET unheard = NOT :is_taken, told_at = iif(:is_taken, :now, told_at)
WHERE code IN (SELECT value FROM json_each(:codes)) AND unheard IN (1, 2)
