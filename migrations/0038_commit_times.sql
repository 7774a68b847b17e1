-- For a row of an app's outbox or a replacement: when its app committed it.
ALTER TABLE outbox ADD COLUMN committed_at INTEGER;
