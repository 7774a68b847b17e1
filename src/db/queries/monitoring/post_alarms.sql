-- Records the result of posting these alarms. `unheard` is 0 if the last post was accepted, 1 if it failed, and 2 if
-- the alarm was not posted yet. An alarm that another Worker has posted successfully stays at 0.
UPDATE alarms SET unheard = NOT :is_taken, told_at = iif(:is_taken, :now, told_at)
WHERE code IN (SELECT value FROM json_each(:codes)) AND unheard IN (1, 2)
