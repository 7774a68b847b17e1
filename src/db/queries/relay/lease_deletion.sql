-- Returns a row if this tick is to delete mails. If it then fails, the next try is at :rests_until.
INSERT INTO outbox_deletion (id, due_at) VALUES (1, :rests_until)
ON CONFLICT (id) DO UPDATE SET due_at = excluded.due_at WHERE due_at <= :now
RETURNING id
