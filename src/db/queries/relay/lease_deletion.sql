-- Returns a row if this tick is to delete mails. If it then fails, the next try is at :rests_until, or at :retry_at if
-- no mail has been deleted yet.
INSERT INTO outbox_deletion (id, due_at) VALUES (1, :retry_at)
ON CONFLICT (id) DO UPDATE SET due_at = iif(deleted > 0, :rests_until, :retry_at) WHERE due_at <= :now
RETURNING id
