-- Runs when an operator sends a copy of the mail :id. It links the copy :new_id to the original, and gives it the
-- original's revision number and the ids of the API tokens that own it (`app_tokens`). :stands_for is one of the
-- original's recipients, '' for nobody, or NULL for all.
UPDATE outbox
SET
  copy_of = :id,
  (app_tokens, revision, copy_for) = (
    SELECT app_tokens, revision, iif(:stands_for = '', '', coalesce(copy_for, :stands_for)) FROM outbox WHERE id = :id
  ),
  -- While this is set, a view derives the mail's first events from it. store_first_event.sql has stored the copy's
  -- first event, which would otherwise appear twice.
  published_at = NULL
WHERE id = :new_id
