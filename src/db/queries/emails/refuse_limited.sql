-- Guard: rolls back the rescheduling of a mail if limit_moved.sql found it over `max_per_recipient` at the new time
-- :at, so that the mail keeps its old time.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'limit'
FROM outbox
WHERE id = :id AND cause = 'recipient_limit' AND not_before = :at AND updated_at = :now
