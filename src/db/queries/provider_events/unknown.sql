-- Lists a page of the mails whose outcome is `unknown` and that wait for an operator's decision, the oldest first.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
-- - `window_anchor_at` is when the provider may first have seen the request.
-- - `look_ups` counts the queries to the provider about the mail, and `look_up_at` is the time of the next.
SELECT
  id, seq, family, cause, updated_at, attempt_count, doubts, look_ups, look_up_at,
  iif(resend > 0, copy_of, NULL) AS resend_of,
  -- For a mail that was sent twice, use the first attempt of either copy that may have been accepted.
  iif(
    first_copy_provider IS NULL, window_anchor_at,
    (SELECT min(opened_at) FROM possible_attempts WHERE outbox_id = outbox.id)
  ) AS window_anchor_at
FROM outbox
-- {unresolved_mails} selects the unknown mails that wait for a person's decision.
WHERE seq IN (SELECT seq FROM ({unresolved_mails}) WHERE seq > :after ORDER BY seq LIMIT :rows_max)
ORDER BY seq
LIMIT :rows_max
