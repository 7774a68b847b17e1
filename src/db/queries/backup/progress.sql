-- How far the changes are read, how many are left, and how many mails a consumer may still call the provider for.
SELECT read_until AS next, max(0, coalesce((SELECT max(seq) FROM outbox_changes), 0) - read_until) AS remaining,
  (SELECT count(*) FROM outbox WHERE claim_token IS NOT NULL AND claim_expires_at > :expired_until) AS claimed,
  closed_by IS reading AS has_closed,
  (SELECT json_group_object(name, seq) FROM sqlite_sequence) AS sequences
FROM outbox_backup WHERE id = 1
