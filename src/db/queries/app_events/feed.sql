-- Reads a page of events, such as "sent" or "bounced", for an app that polls for what happened to its mails. It scans
-- :window rows of `events` after the cursor :after, and returns up to :rows_max events or about :bytes_max bytes.
--
-- Without a cursor, begin at the oldest available event. Those up to `kept_after` have expired.
WITH start (seq) AS (SELECT coalesce(:after, kept_after) FROM outbox_feed WHERE id = 1),
found AS MATERIALIZED (
  -- Estimate the event's size from that of its mail's content and attachments (`letter_bytes`).
  SELECT e.seq, min(o.letter_bytes, :content_bytes_max) AS bytes
  FROM events e
  CROSS JOIN outbox o ON o.id = e.outbox_id
  WHERE e.seq > (SELECT seq FROM start)
    AND e.seq <= (SELECT seq + :window FROM start)
    -- {is_for_app} keeps the events that apps are notified of: provider events, unsubscriptions, and outcomes such as
    -- 'sent' or 'failed'.
    AND {is_for_app}
    -- Whose events the caller gets. If :isolated_caller is a JSON list of one app's names, only that app's. If it is
    -- JSON null, those of all apps except the isolated ones (:isolated_apps), which keep their events private.
    AND iif(
      :isolated_caller = 'null',
      -- {is_of_renamed_isolated_app} is true if the mail was recorded under a former name of an isolated app.
      coalesce(o.app, '') NOT IN (SELECT value FROM json_each(:isolated_apps)) AND NOT {is_of_renamed_isolated_app},
      o.app IN (SELECT value FROM json_each(:isolated_caller))
    )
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
