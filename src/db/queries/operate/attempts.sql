-- Shows an operator the newest :rows_max attempts to send the mail :id, the oldest first.
SELECT
  id, opened_at, closed_at, outcome, http_status, error, provider,
  -- False for an SMTP attempt that never reached the step at which the server can accept the mail. Until that step,
  -- `ruled_out_at` ("certainly not accepted") equals `opened_at`.
  coalesce(ruled_out_at > opened_at, 1) AS was_offered
FROM (SELECT * FROM attempts WHERE outbox_id = :id ORDER BY opened_at DESC, id DESC LIMIT :rows_max)
ORDER BY opened_at, id
