-- These were posted: taken, or to be posted again. The column unheard is 0 where the last telling was taken,
-- 1 where it was not, and 2 where it was not posted yet. What another worker's post has delivered stays told.
UPDATE alarms SET unheard = NOT :is_taken, told_at = iif(:is_taken, :now, told_at)
WHERE code IN (SELECT value FROM json_each(:codes)) AND unheard IN (1, 2)
