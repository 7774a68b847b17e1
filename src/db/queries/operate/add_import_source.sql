-- Adds an import (:ground) to existing suppressions, just before suppress.sql applies the import. That concerns the
-- suppressions that the import will extend, and those that are based on other imports.
--
-- - From `spares_from` on, a suppression lets `requested` families, such as password resets, through.
-- - `grounds` records which imports a suppression is based on, so that an import can be undone.
UPDATE suppressions AS s
SET grounds = CASE
  WHEN grounds IS NOT NULL AND (SELECT count(*) FROM json_each(grounds)) < :grounds_max
    THEN json_patch(grounds, :ground)
  -- For the first import, or beyond :grounds_max, the current state is saved as 'before'. Earlier imports then cannot
  -- be undone any more.
  WHEN {import_stops_more} THEN json_patch(json_object('before', json_array(reason, until, spares_from)), :ground)
END
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes))
  AND family IN (SELECT value FROM json_each(:families))
  AND lifted_at IS NULL
  AND coalesce(json_patch(grounds, :ground) <> grounds, {import_stops_more})
