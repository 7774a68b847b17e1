-- Returns whether the pass goes on. If so, any tick may continue it.
UPDATE outbox_deletion SET chosen = NULL, due_at = iif(after_seq > 0, 0, :rests_until) WHERE id = 1
RETURNING after_seq > 0 AS has_more
