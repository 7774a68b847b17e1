-- Lets an operator undo the import of a list of addresses to block, where an address already has a block `s`. It runs
-- just before suppress.sql applies the import to the recipients :hashes and the kinds of mail :families.
--
-- Example: an address is blocked until Friday, and an import blocks it for good. The JSON object `grounds` then gets
-- two entries: 'before' with the old block, and :import_entry. Undoing the import brings back "until Friday".
--
-- `grounds` is NULL if there is nothing to undo. It holds at most :grounds_max entries, or a nightly import would grow
-- it for ever. To "start afresh" is to store just the two entries of the example, which makes earlier imports final.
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
    THEN json_patch(grounds, :import_entry)
  -- 2. Undoing this import will bring back the current block.
  WHEN {import_stops_more} THEN json_patch(json_object('before', json_array(reason, until, spares_from)), :import_entry)
  -- 3. The block becomes final. Otherwise undoing the other imports could lift it, although this one still wants it.
  ELSE NULL
END
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes))
  AND family IN (SELECT value FROM json_each(:families))
  AND lifted_at IS NULL
  AND CASE
    WHEN grounds IS NULL THEN {import_stops_more}
    -- Adding the entry changes the object only if it is not there yet.
    ELSE json_patch(grounds, :import_entry) <> grounds
  END
