-- Reads those of :buckets that give_way.sql has closed.
SELECT name FROM pace WHERE name IN (SELECT value FROM json_each(:buckets)) AND next_free_at > :now
