-- Rolls back the rescheduling of a mail if its recipient would get too many mails around the new time :at, so that the
-- mail keeps its old time. In that case limit_moved.sql, earlier in this transaction, has set the cause
-- 'recipient_limit'.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
-- label.
INSERT INTO guards (broken)
SELECT 'limit'
FROM outbox
WHERE id = :id AND cause = 'recipient_limit' AND not_before = :at AND updated_at = :now
