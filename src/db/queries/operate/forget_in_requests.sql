-- Erases a person's finished mails from stored batch requests. This is a step of `forget`, which erases one person's
-- data.
WITH mail (id) AS (
  SELECT o.id FROM outbox o WHERE o.id IN {mails_to_forget} AND {is_in_stored_request}
) {erase_from_requests}
RETURNING 1
