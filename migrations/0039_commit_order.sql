-- Its place among the requests with the same `committed_at`.
ALTER TABLE outbox ADD COLUMN committed_seq INTEGER;
