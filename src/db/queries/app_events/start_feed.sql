-- Starts the feed with the newest rows of `events` that are within their retention.
INSERT INTO outbox_feed (id, kept_after)
SELECT 1, coalesce((SELECT seq - 1 FROM events WHERE seq > newest.seq - :rows_max AND at > :kept_since
  ORDER BY seq LIMIT 1), newest.seq)
FROM (SELECT coalesce((SELECT seq FROM sqlite_sequence WHERE name = 'events'), 0) AS seq) AS newest
WHERE NOT EXISTS (SELECT 1 FROM outbox_feed)
