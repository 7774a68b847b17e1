-- Prepares schema 26. Adding a column reads its whole table, so each has a transaction of its own.

-- The id that the app was given. A mail has it once another is sent in its place, and so do those others.
ALTER TABLE outbox ADD COLUMN first_id TEXT;

CREATE INDEX outbox_of_id ON outbox (first_id) WHERE first_id IS NOT NULL;
