-- Saves what is needed to undo an import of addresses to block. It runs just before the import is applied, on each
-- block `s` that already exists for the recipients in :ends and the kinds of mail :families.
--
-- `grounds` is a JSON object with one entry for each source of the block, or NULL if there is nothing to undo. Suppose
-- an address is blocked until Friday, and an import blocks it for good. `grounds` then *starts afresh* with:
--
--   'before'   the old block, until Friday, which an undo brings back
--   :ground    the import's block, for good ({import_ground})
--
-- Each later import adds its entry with json_patch, up to :grounds_max entries, or a nightly import would grow the
-- object for ever. A full object is discarded, and its imports can then no longer be undone.
--
-- {import_stops_more} is true if the import is stricter than `s`: it lasts longer, or it ends an exemption
-- (`spares_from`) for mail such as password resets. WHERE skips the unchanged cases, and SET handles the numbered ones:
--
--   `grounds`                 import is stricter   import is not stricter
--   has this import already   unchanged            unchanged
--   has room                  1. add the entry     1. add the entry
--   is NULL                   2. start afresh      unchanged
--   is full                   2. start afresh      3. set to NULL
UPDATE suppressions AS s
SET grounds = CASE
  -- 1. Even an import that is no stricter needs its entry, to keep the address blocked if the others are undone.
  WHEN grounds IS NOT NULL AND (SELECT count(*) FROM json_each(grounds)) < :grounds_max
    THEN json_patch(grounds, {import_ground})
  -- 2. Undoing this import will bring back the current block.
  WHEN {import_stops_more}
    THEN json_patch(json_object('before', json_array(reason, until, spares_from)), {import_ground})
  -- 3. The block becomes final. Otherwise undoing the other imports could lift it, although this one still wants it.
  ELSE NULL
END
FROM json_each(:ends) listed
WHERE recipient_hash = listed.key
  AND family IN (SELECT value FROM json_each(:families))
  AND lifted_at IS NULL
  AND CASE
    WHEN grounds IS NULL THEN {import_stops_more}
    -- Adding the entry changes the object only if it is not there yet.
    ELSE json_patch(grounds, {import_ground}) <> grounds
  END
