-- Deletes the alarm :code, unless a later tick has stored it.
DELETE FROM alarms WHERE code = :code AND seen_at <= :now
