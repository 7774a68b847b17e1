-- Reports the progress of a running backup to the command that takes it. Rows that change during the backup are listed
-- in `outbox_changes`, which the command has read up to `read_until`.
SELECT
  read_until AS next,
  max(0, coalesce((SELECT max(seq) FROM outbox_changes), 0) - read_until) AS remaining,
  -- The mails that Workers are still sending. :expired_until is the current time, less an allowance for clock skew.
  (SELECT count(*) FROM outbox WHERE claim_token IS NOT NULL AND claim_expires_at > :expired_until) AS claimed,
  -- Whether the running backup (`reading`) is the one that made the database refuse new mail.
  closed_by IS reading AS has_closed,
  -- The AUTOINCREMENT counters.
  (SELECT json_group_object(name, seq) FROM sqlite_sequence) AS sequences
FROM outbox_backup
WHERE id = 1
