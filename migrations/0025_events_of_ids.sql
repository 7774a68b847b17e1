-- Prepares schema 26. Adding a column reads its whole table, so each has a transaction of its own.

-- For a mail with a first_id: the id's new state, or empty if that stayed as it was.
ALTER TABLE events ADD COLUMN id_status TEXT;

CREATE INDEX outbox_undoable ON outbox (seq) WHERE (status = 'failed' OR cause = 'purged') AND pruned_at IS NULL;
