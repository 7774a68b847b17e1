-- Updates the metrics counters (`tallies`) after a request's new mails are inserted. For each family (kind of mail), it
-- counts two things:
--
-- - Duplicates. If a request has the same mail three times, that is 2 if the mail is new, and 3 if it was stored
--   before.
-- - Shadow mails, which are stored as a dry run and never sent, that a real run would have stopped too.
--
-- Each item `j` of the JSON list :intents is one requested mail. Its `id` is generated beforehand, so a mail `o` with
-- that id exists only if `j` was new. The first item's id also identifies the request.
INSERT INTO tallies (name, family, value, request)
WITH intents AS MATERIALIZED (SELECT value FROM json_each(:intents))
SELECT increment.name, increment.family, sum(increment.times), :intents ->> '$[0].id'
FROM (
  -- Duplicates, by how they were recognised.
  SELECT
    CASE
      WHEN j.value ->> 'status' = 'shadowed' THEN 'shadow_duplicate'
      -- {mail_by_key} is the id of the stored mail with the same deduplication key as `j`, or NULL.
      WHEN o.id IS NOT NULL OR {mail_by_key} IS NOT NULL THEN 'duplicate'
      -- The key is new, but the app gave `j` the same identifier (`send_id`) as a mail that is still waiting.
      ELSE 'send_id_duplicate'
    END AS name,
    j.value ->> 'family' AS family,
    -- `copies` counts repetitions within the request. `j` itself adds one unless it was new.
    (j.value ->> 'copies') + (o.id IS NULL) AS times
  FROM intents j
  LEFT JOIN outbox o ON o.id = j.value ->> 'id'
  -- {fingerprint_conflict} is true if `j` reuses a deduplication key for a different mail.
  WHERE (o.id IS NULL OR (j.value ->> 'copies') > 0) AND NOT {fingerprint_conflict}
  UNION ALL
  -- Shadow mails that would have been suppressed.
  SELECT 'shadow_recipient_suppressed', o.family, 1
  FROM intents j
  CROSS JOIN outbox o ON o.id = j.value ->> 'id'
  -- {suppression_stops_intent} is true if all `to` addresses of `j` are blocked.
  WHERE j.value ->> 'status' = 'shadowed' AND {suppression_stops_intent}
  UNION ALL
  -- Shadow mails that would have expired.
  SELECT 'shadow_window_closed', o.family, 1
  FROM intents j
  CROSS JOIN outbox o ON o.id = j.value ->> 'id'
  WHERE j.value ->> 'status' = 'shadowed' AND o.not_after <= :now
) AS increment
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
GROUP BY increment.name, increment.family
ON CONFLICT (name, family) DO UPDATE
SET value = value + excluded.value, request = excluded.request
-- A counter stores the last request that it counted, so a repeated transaction adds nothing.
WHERE tallies.request <> excluded.request
