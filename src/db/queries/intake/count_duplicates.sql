-- Counts what cannot be derived from the mails later: duplicate intents, and mails that a family in shadow mode (a dry
-- run) would not have sent. It runs after the new mails are inserted. Each item `j` of :intents is an app's request for
-- one mail.
--
-- `tallies` holds the counters for the metrics.
INSERT INTO tallies (name, family, value, request)
WITH intents AS MATERIALIZED (SELECT value FROM json_each(:intents))
SELECT page.name, page.family, sum(page.times), :intents ->> '$[0].id'
FROM (
  -- Duplicates. An intent is new if a mail `o` has the id chosen for it. `copies` counts its repetitions within the
  -- request.
  SELECT
    CASE
      WHEN j.value ->> 'status' = 'shadowed' THEN 'shadow_duplicate'
      WHEN o.id IS NOT NULL OR {known_mail} IS NOT NULL THEN 'duplicate'
      ELSE 'send_id_duplicate'
    END AS name,
    j.value ->> 'family' AS family,
    (j.value ->> 'copies') + (o.id IS NULL) AS times
  FROM intents j
  LEFT JOIN outbox o ON o.id = j.value ->> 'id'
  WHERE (o.id IS NULL OR (j.value ->> 'copies') > 0) AND NOT {fingerprint_conflict}
  UNION ALL
  -- Shadow mails that would have been suppressed.
  SELECT 'shadow_recipient_suppressed', o.family, 1
  FROM intents j
  CROSS JOIN outbox o ON o.id = j.value ->> 'id'
  WHERE j.value ->> 'status' = 'shadowed' AND {suppression_stops_intent}
  UNION ALL
  -- Shadow mails that would have expired.
  SELECT 'shadow_window_closed', o.family, 1
  FROM intents j
  CROSS JOIN outbox o ON o.id = j.value ->> 'id'
  WHERE j.value ->> 'status' = 'shadowed' AND o.not_after <= :now
) AS page
WHERE true
GROUP BY page.name, page.family
ON CONFLICT (name, family) DO UPDATE
SET value = value + excluded.value, request = excluded.request
-- A counter stores the last request that it counted, so a repeated transaction adds nothing.
WHERE tallies.request <> excluded.request
