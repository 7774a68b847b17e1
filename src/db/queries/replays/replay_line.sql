-- An app can submit a backlog of mails (a replay) in several requests under one name, :batch. This statement stores the
-- counts for one such request, after its mails are inserted. :mode is 'send', or 'backfill' if another system has
-- already sent them.
--
-- Example: of 10 mails, 7 are new (`fresh`), 2 are duplicates (`known`), and 1 reuses a deduplication key with
-- different content (`changed`).
INSERT INTO replays (request, batch, mode, fresh, known, changed, at)
WITH item AS MATERIALIZED (
  -- A row for each `requested` mail. Its `id` is generated beforehand, so a stored mail `o` has that id only if
  -- `requested` was new. `copies` counts its further repetitions within the request.
  SELECT
    o.id IS NOT NULL AS is_new, requested.value ->> 'copies' AS copies,
    -- {fingerprint_conflict} is true if `requested` reuses a deduplication key for a different mail.
    o.id IS NULL AND {fingerprint_conflict} AS changed
  FROM json_each(:intents) requested
  LEFT JOIN outbox o ON o.id = requested.value ->> 'id'
)
SELECT
  -- The first item's id identifies the request, so a repeated transaction keeps the first counts.
  :intents ->> '$[0].id', :batch, :mode, sum(is_new) AS fresh,
  -- Duplicates: an item's copies, plus the item itself unless it was new.
  sum(CASE WHEN changed THEN 0 WHEN is_new THEN copies ELSE copies + 1 END) AS known,
  -- A changed item counts together with its copies.
  sum(iif(changed, copies + 1, 0)) AS changed, :now
FROM item
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
ON CONFLICT (request) DO NOTHING
