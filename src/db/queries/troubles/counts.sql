-- Counts the things of which one is trouble already. A row has the trouble's `code` and its `figure`, and may name a
-- family as its `scope`, a `reason`, when the last mail came to it, and that mail. Every tick runs this, so counting
-- stops at 1000.
WITH RECURSIVE {losing_families}
SELECT
  'mails_dropped' AS code, count(*) AS figure, coalesce(max(delivery_at), :now) AS last_at, id AS outbox_id,
  '*' AS scope, '' AS reason
FROM (SELECT id, delivery_at FROM unreached_mails WHERE delivery = 'failed' AND settled_at > :day_ago LIMIT 1000)
UNION ALL
SELECT 'webhook_fails', count(*), :now, NULL, '*', '' FROM ({failing_deliveries} AND since <= :late_since LIMIT 1000)
UNION ALL
-- `recorded` is all mails ever stored, `counted` those that exist or were deleted on purpose, and `accepted` the
-- missing ones that an operator has accounted for.
SELECT 'rows_missing', recorded - counted
  - coalesce((SELECT accepted FROM reconciliations WHERE accepted IS NOT NULL ORDER BY day DESC LIMIT 1), 0),
  :now, NULL, '*', ''
FROM (SELECT * FROM reconciliations ORDER BY day DESC LIMIT 1)
WHERE recorded > counted
UNION ALL
-- An urgent mail that expires by :brief_until needs no decision. ended.sql has those.
SELECT 'outcomes_unknown', count(*), max(updated_at), NULL, family, ''
FROM ({unresolved_mails} LIMIT 1000)
CROSS JOIN outbox o USING (seq)
WHERE NOT {is_urgent} OR coalesce(o.not_after > :brief_until, true)
GROUP BY family
UNION ALL
SELECT 'dead_letters', count(*), max(updated_at), NULL, family, coalesce(cause, '')
FROM (
  SELECT family, cause, updated_at
  FROM losing CROSS JOIN outbox_given_up ON family = name AND settled_at IS NULL LIMIT 1000
)
GROUP BY family, cause
