-- Lists the newest :rows_max attempts of a mail, the oldest first. `was_offered` is false for an SMTP attempt that
-- never reached the step at which the server can accept the mail: it has been ruled out since it was opened.
SELECT
  id, opened_at, closed_at, outcome, http_status, error, provider,
  coalesce(ruled_out_at > opened_at, 1) AS was_offered
FROM (SELECT * FROM attempts WHERE outbox_id = :id ORDER BY opened_at DESC, id DESC LIMIT :rows_max)
ORDER BY opened_at, id
