-- Lists a page of the unfinished mails, in the order in which the relay checks them.
-- `place` and `seq` are the cursor for the next page.
--
-- `relay_at` is the time of a mail's next periodic check. It is set only while the mail is waiting or being sent.
SELECT
  id, seq, family, status, cause, delivery, created_at,
  iif(next_attempt_at IS NULL, not_before, {next_attempt}) AS waits_until,
  settled_at, relay_at AS place, {bounce_type} AS bounce_type
FROM outbox o
WHERE relay_at IS NOT NULL
  AND (relay_at, seq) > (:after, :after_seq)
  AND {passes_list_filter}
  AND (:cause IS NULL OR :cause IN (cause, last_error))
ORDER BY relay_at, seq
LIMIT :rows_max
