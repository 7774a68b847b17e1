-- Unresolved mails with an unknown outcome, in the order of their recording.
SELECT id, seq, family, cause, updated_at, attempt_count, doubts, look_ups, look_up_at, resend_of,
  iif(first_copy_provider IS NULL, window_anchor_at,
    (SELECT min(opened_at) FROM possible_attempts WHERE outbox_id = outbox.id)) AS window_anchor_at
FROM outbox
WHERE status = 'unknown' AND resolved_at IS NULL AND seq > :after
ORDER BY seq
LIMIT :rows_max
