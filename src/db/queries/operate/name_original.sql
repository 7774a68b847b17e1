-- Lets a new mail name the one that it repeats, and belong to the same tokens.
UPDATE outbox SET copy_of = :id, app_tokens = (SELECT app_tokens FROM outbox WHERE id = :id) WHERE id = :new_id
