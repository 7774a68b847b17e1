-- Returns a page of mails, newest first, from which `sealpost restore` counts those that its backup lacks.
--
-- `relay_at`, the time of a mail's next check, is set only while it is waiting or being sent.
SELECT seq, id, relay_at IS NOT NULL AS is_waiting, {is_kept_by_restore} AND NOT {has_merely_ended_unsent} AS is_kept
FROM outbox o
WHERE seq < :before
ORDER BY seq DESC
LIMIT :rows_max
