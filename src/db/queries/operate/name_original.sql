-- Lets a new mail name the one that it repeats.
UPDATE outbox SET copy_of = :id WHERE id = :new_id
