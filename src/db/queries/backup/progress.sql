-- Reports a running backup's progress: its position in the list of changed rows, how many changes remain, how many
-- mails are still being sent, whether it has closed the database, and the AUTOINCREMENT counters.
SELECT read_until AS next, max(0, coalesce((SELECT max(seq) FROM outbox_changes), 0) - read_until) AS remaining,
  (SELECT count(*) FROM outbox WHERE claim_token IS NOT NULL AND claim_expires_at > :expired_until) AS claimed,
  closed_by IS reading AS has_closed,
  (SELECT json_group_object(name, seq) FROM sqlite_sequence) AS sequences
FROM outbox_backup WHERE id = 1
