-- Counts a request's duplicates for the metrics (`tallies`), after its new mails are inserted. If a request has the
-- same mail three times, that is 2 if the mail is new, and 3 if it was stored before.
--
-- Each item of the JSON list :intents is one `requested` mail. Its `id` is generated beforehand, so a mail `o` with
-- that id exists only if `requested` was new. The first item's id also identifies the request.
INSERT INTO tallies (name, family, value, request)
SELECT increment.name, increment.family, sum(increment.times), :intents ->> '$[0].id'
FROM (
  -- Duplicates, by how they were recognised.
  SELECT
    CASE
      WHEN requested.value ->> 'status' = 'shadowed' THEN 'shadow_duplicate'
      -- The app gave `requested` the same label as a mail that was still waiting, so it has a {merged_fingerprint}.
      WHEN {merged_fingerprint} IS NOT NULL THEN 'send_id_duplicate'
      -- By deduplication key: the mail is new and this request repeats it, or it was stored before.
      ELSE 'duplicate'
    END AS name,
    requested.value ->> 'family' AS family,
    -- `copies` is how often the request repeats `requested`: 2 if it has the mail three times. `o.id IS NULL` is 1 if
    -- `requested` was not inserted, and so is a duplicate itself, and otherwise 0.
    (requested.value ->> 'copies') + (o.id IS NULL) AS times
  FROM json_each(:intents) requested
  LEFT JOIN outbox o ON o.id = requested.value ->> 'id'
  -- Reusing a deduplication key for a different mail ({fingerprint_conflict}) does not count as a duplicate.
  -- With AND in place of iif(), that would be looked up for new mails too.
  WHERE iif(o.id IS NULL OR (requested.value ->> 'copies') > 0, NOT {fingerprint_conflict}, 0)
) AS increment
{add_to_tallies}
