-- Starts the event feed on its first use. It includes at most the newest :rows_max rows of `events`, from the first
-- that is within the retention (after :kept_since).
--
-- The apps' event feed begins after the event `kept_after`.
INSERT INTO outbox_feed (id, kept_after)
SELECT
  1,
  coalesce(
    (SELECT seq - 1 FROM events WHERE seq > newest.seq - :rows_max AND at > :kept_since ORDER BY seq LIMIT 1),
    newest.seq
  )
FROM (SELECT coalesce((SELECT seq FROM sqlite_sequence WHERE name = 'events'), 0) AS seq) AS newest
WHERE NOT EXISTS (SELECT 1 FROM outbox_feed)
