-- Prepares a second check at the same :now, which ends the alarms that it does not see again.
UPDATE alarms SET seen_at = :now - 1 WHERE seen_at = :now
