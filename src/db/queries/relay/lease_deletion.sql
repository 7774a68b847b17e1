-- Returns a row if this run of the relay should delete old mails (DELETE_AFTER_DAYS), and keeps other runs from
-- starting too. If the deletion then fails, it is retried at :rests_until. Before the first success it is retried at
-- the later :retry_at, because building its indexes may take too long and hold up all mail.
INSERT INTO outbox_deletion (id, due_at)
VALUES (1, :retry_at)
ON CONFLICT (id) DO UPDATE
SET due_at = iif(deleted > 0, :rests_until, :retry_at)
WHERE due_at <= :now
RETURNING id
