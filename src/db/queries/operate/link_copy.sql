-- Links an operator's new copy :new_id to its original :id, and gives it the original's tokens and revision.
-- `published_at` stands in for a mail's first events, so it is cleared: store_first_event.sql has written a real one.
UPDATE outbox
SET
  copy_of = :id,
  (app_tokens, revision) = (SELECT app_tokens, revision FROM outbox WHERE id = :id),
  published_at = NULL
WHERE id = :new_id
