-- Decides whether this run of the periodic job deletes old mails (DELETE_AFTER_DAYS). If the deletion is due, it
-- returns a row and moves `due_at` into the future, which keeps other runs from starting too.
--
-- The new `due_at` is also when a failed deletion is retried: normally after the usual interval (:next_pass_at). If no
-- mail was ever deleted, it is the later :first_pass_retry_at, because the first deletion builds indexes, which may
-- take too long and hold up all mail.
INSERT INTO outbox_deletion (id, due_at)
VALUES (1, :first_pass_retry_at)
ON CONFLICT (id) DO UPDATE
SET due_at = iif(deleted > 0, :next_pass_at, :first_pass_retry_at)
WHERE due_at <= :now
RETURNING id
