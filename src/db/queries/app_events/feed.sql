-- The caller's events among the next :window rows of `events`: those of the names :owner, or else of every app that is
-- not kept apart, and only of :families unless that list is empty. `matches` counts them, also those that the bound on
-- bytes leaves for the next page.
WITH start (seq) AS (SELECT coalesce(:after, kept_after) FROM outbox_feed WHERE id = 1),
found AS MATERIALIZED (
  SELECT e.seq, min(o.letter_bytes, :content_bytes_max) AS bytes
  FROM events e CROSS JOIN outbox o ON o.id = e.outbox_id
  WHERE e.seq > (SELECT seq FROM start) AND e.seq <= (SELECT seq + :window FROM start) AND {is_for_app}
    AND iif(:owner = 'null', coalesce(o.app, '') NOT IN (SELECT value FROM json_each(:kept_apart))
      AND NOT {is_of_renamed_app_apart}, o.app IN (SELECT value FROM json_each(:owner)))
    AND (:families = '[]' OR o.family IN (SELECT value FROM json_each(:families)))
  ORDER BY e.seq
  LIMIT :rows_max + 1)
SELECT {app_event}, page.matches
FROM (SELECT seq, sum(bytes) OVER (ORDER BY seq) - bytes AS bytes_before, count(*) OVER () AS matches
  FROM found) AS page
CROSS JOIN events e ON e.seq = page.seq CROSS JOIN outbox o ON o.id = e.outbox_id
LEFT JOIN receipts r ON r.event_id = e.receipt_id LEFT JOIN letters l ON l.outbox_id = o.id
WHERE page.bytes_before < :bytes_max
ORDER BY e.seq
LIMIT :rows_max
