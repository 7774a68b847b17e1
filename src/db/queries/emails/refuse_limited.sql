-- Guard: refuses a move after which max_per_recipient would stop the mail, so that it keeps its time.
INSERT INTO guards (broken)
SELECT 'limit' FROM outbox WHERE id = :id AND cause = 'recipient_limit' AND not_before = :at AND updated_at = :now
