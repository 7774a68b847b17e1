-- Notes an import in the suppressions that it is about to change, and in those that other imports could be taken out
-- of. Beyond :grounds_max, the earlier imports become final.
UPDATE suppressions AS s
SET grounds = CASE
  WHEN grounds IS NOT NULL AND (SELECT count(*) FROM json_each(grounds)) < :grounds_max
    THEN json_patch(grounds, :ground)
  WHEN {import_stops_more} THEN json_patch(json_object('before', json_array(reason, until, spares_from)), :ground) END
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes)) AND family IN (SELECT value FROM json_each(:families))
  AND lifted_at IS NULL AND coalesce(json_patch(grounds, :ground) <> grounds, {import_stops_more})
