-- The alarm about max_per_recipient. It counts families and not mails, so a loop does not report it again and again.
-- It steps from one family to the next in an index that is empty unless a limit has stopped somebody.
SELECT 'recipient_limit', (WITH RECURSIVE stopped (name) AS (
      SELECT min(family) FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL
      UNION ALL SELECT (SELECT min(family) FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL AND family > name)
      FROM stopped WHERE name IS NOT NULL)
    SELECT count(*) FROM stopped
    WHERE EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE family = name AND stopped_at > :limited_since))
  WHERE EXISTS (SELECT 1 FROM outbox_recipient_counts WHERE stopped_at IS NOT NULL AND family > '')
