-- The newest attempts of a mail, oldest first. That of a dialogue is ruled out from its opening until the handover.
SELECT id, opened_at, closed_at, outcome, http_status, error, provider,
  coalesce(ruled_out_at > opened_at, 1) AS was_offered
FROM (SELECT * FROM attempts WHERE outbox_id = :id ORDER BY opened_at DESC, id DESC LIMIT :rows_max)
ORDER BY opened_at, id
