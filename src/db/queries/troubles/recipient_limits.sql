-- Counts, for each family, the mails that `max_per_recipient` has stopped since :limited_since, and their people.
WITH RECURSIVE stopped (name) AS (
  SELECT min(family) FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL
  UNION ALL
  SELECT (SELECT min(family) FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL AND family > name)
  FROM stopped
  WHERE name IS NOT NULL
)
SELECT name AS family, count(DISTINCT outbox_id) AS mails, count(DISTINCT recipient_hash) AS people
FROM stopped
CROSS JOIN outbox_recipient_counts ON (outbox_id, recipient_hash) IN (
  SELECT outbox_id, recipient_hash FROM outbox_recipient_counts
  WHERE family = name AND stopped_at > :limited_since LIMIT :rows_max
)
GROUP BY name
