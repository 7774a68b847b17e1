-- Unresolved mails with an unknown outcome, in the order of their recording.
SELECT id, seq, family, cause, updated_at, attempt_count, doubts, window_anchor_at, look_ups, look_up_at, resend_of
FROM outbox
WHERE status = 'unknown' AND resolved_at IS NULL AND seq > :after
ORDER BY seq
LIMIT :rows_max
