-- Lists a page of the open quarantine entries, without their bodies, the oldest first.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
--
-- {quarantine_entry} is the columns that describe an entry to an operator, without its body.
SELECT {quarantine_entry}
FROM parking
WHERE state = 'parked' AND (first_seen_at, hash) > (:after, :hash)
ORDER BY first_seen_at, hash
LIMIT :rows_max
