-- Lists a page of the replayed or discarded (:state) quarantine entries, in the order in which they were closed. The
-- redundant `state <> 'parked'` selects a partial index.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
--
-- {quarantine_entry} is the columns that describe an entry to an operator, without its body.
SELECT {quarantine_entry}
FROM parking
WHERE state <> 'parked' AND state = :state AND (closed_at, hash) > (:after, :hash)
ORDER BY closed_at, hash
LIMIT :rows_max
