-- Reads a page of the calling app's event feed, from the next :window rows of `events` after the cursor :after.
--
-- - `letters` holds each mail's content.
-- - `letter_bytes` is the size of the content and its attachments.
-- - `receipts` holds the provider events.
-- - The apps' event feed begins after the event `kept_after`.
WITH start (seq) AS (SELECT coalesce(:after, kept_after) FROM outbox_feed WHERE id = 1),
found AS MATERIALIZED (
  SELECT e.seq, min(o.letter_bytes, :content_bytes_max) AS bytes
  FROM events e
  CROSS JOIN outbox o ON o.id = e.outbox_id
  WHERE e.seq > (SELECT seq FROM start)
    AND e.seq <= (SELECT seq + :window FROM start)
    AND {is_for_app}
    -- A caller that is limited to its own mails has its names in :owner. Any other caller gets the events of all apps
    -- except those in :kept_apart.
    AND iif(
      :owner = 'null',
      coalesce(o.app, '') NOT IN (SELECT value FROM json_each(:kept_apart)) AND NOT {is_of_renamed_app_apart},
      o.app IN (SELECT value FROM json_each(:owner))
    )
    AND (:families = '[]' OR o.family IN (SELECT value FROM json_each(:families)))
  ORDER BY e.seq
  -- The extra row shows whether another page follows.
  LIMIT :rows_max + 1
)
-- `matches` counts all events found, including those that :bytes_max leaves for the next page.
SELECT {app_event}, page.matches
FROM (
  SELECT seq, sum(bytes) OVER (ORDER BY seq) - bytes AS bytes_before, count(*) OVER () AS matches
  FROM found
) AS page
CROSS JOIN events e ON e.seq = page.seq
CROSS JOIN outbox o ON o.id = e.outbox_id
LEFT JOIN receipts r ON r.event_id = e.receipt_id
LEFT JOIN letters l ON l.outbox_id = o.id
WHERE page.bytes_before < :bytes_max
ORDER BY e.seq
LIMIT :rows_max
