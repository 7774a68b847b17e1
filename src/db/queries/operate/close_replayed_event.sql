-- Closes the quarantine entry of a provider's webhook event, and removes its body. It runs when an operator has had the
-- event processed again (replayed), this time successfully.
--
-- `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
--
-- {quarantine_entry} is the columns that describe an entry to an operator, without its body.
UPDATE parking
SET state = 'replayed', closed_at = :now, body = ''
WHERE hash = :hash AND state = 'parked'
RETURNING {quarantine_entry}
