-- Reads a page of events, such as "sent" or "bounced", for an app that polls for what happened to its mails. The page
-- begins after the cursor :after, and ends at the first of three limits:
--
-- - :window rows of `events` are scanned. An app with few events would otherwise scan all those of the other apps.
-- - :rows_max events are found.
-- - The events have about :bytes_max bytes.
--
-- An app's first poll has no cursor. It begins after `kept_after`, up to which the events have expired.
WITH start (seq) AS (SELECT coalesce(:after, kept_after) FROM outbox_feed WHERE id = 1),
found AS MATERIALIZED (
  -- An event is read with its mail's content, so the mail's size (`letter_bytes`) serves as an estimate of its own.
  SELECT e.seq, min(o.letter_bytes, :content_bytes_max) AS bytes
  FROM events e
  CROSS JOIN outbox o ON o.id = e.outbox_id
  WHERE e.seq > (SELECT seq FROM start)
    AND e.seq <= (SELECT seq + :window FROM start)
    -- {is_for_app} keeps the events that apps are notified of: provider events, unsubscriptions, and outcomes such as
    -- 'sent' or 'failed'.
    AND {is_for_app}
    -- A copy for nobody is no business of the app's.
    AND o.copy_for IS NOT ''
    -- An *isolated* app is configured to keep its mails apart from those of other apps.
    --
    -- - An ordinary caller (:isolated_caller is JSON null) gets the events of all apps but the :isolated_apps.
    -- - An isolated caller gets only its own. :isolated_caller lists the names under which its mails are stored.
    AND iif(
      :isolated_caller = 'null',
      -- {is_of_renamed_isolated_app} is true if the mail was recorded under a former name of an isolated app.
      coalesce(o.app, '') NOT IN (SELECT value FROM json_each(:isolated_apps)) AND NOT {is_of_renamed_isolated_app},
      o.app IN (SELECT value FROM json_each(:isolated_caller))
    )
    -- The caller may be limited to some families. An empty list means all.
    AND (:families = '[]' OR o.family IN (SELECT value FROM json_each(:families)))
  ORDER BY e.seq
  -- The extra row shows whether another page follows.
  LIMIT :rows_max + 1
)
-- `matches` counts all events found, including those that :bytes_max leaves for the next page.
-- {app_event} is the columns reported to the app, from the event `e`, its mail `o`, the provider's event `r` and the
-- mail's content `l`.
SELECT {app_event}, page.matches
FROM (
  -- `bytes_before` is the total size of the earlier events, so the first is returned however large it is.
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
