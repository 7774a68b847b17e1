-- Creates the event feed on its first use. The feed is the part of `events` that apps can fetch: the rows whose `seq`
-- is above `kept_after`.
INSERT INTO outbox_feed (id, kept_after)
SELECT
  1,
  coalesce(
    -- Begin just before the first unexpired event (after :kept_since) among the newest :rows_max.
    (SELECT seq - 1 FROM events WHERE seq > newest.seq - :rows_max AND at > :kept_since ORDER BY seq LIMIT 1),
    -- If there is none, the feed starts empty, after the highest `seq` ever issued.
    newest.seq
  )
FROM (SELECT coalesce((SELECT seq FROM sqlite_sequence WHERE name = 'events'), 0) AS seq) AS newest
WHERE NOT EXISTS (SELECT 1 FROM outbox_feed)
