-- Lets a new mail name the one that it repeats, and have its tokens and its revision. Its whole history is in `events`.
UPDATE outbox SET copy_of = :id, (app_tokens, revision) = (SELECT app_tokens, revision FROM outbox WHERE id = :id),
  published_at = NULL
WHERE id = :new_id
