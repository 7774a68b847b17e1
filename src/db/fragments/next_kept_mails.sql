-- Subquery: the oldest mails that a restore has kept and not yet put back.
(SELECT * FROM outbox_kept_mails ORDER BY created_at, id LIMIT :rows_max)
