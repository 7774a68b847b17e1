-- Lets an operator undo the import of a list of addresses to block, where an address already has a block `s`. It runs
-- just before suppress.sql applies the import to the recipients :hashes and the kinds of mail :families.
--
-- Example: an address is blocked until Friday, and an import blocks it for good. The JSON object `grounds` then gets
-- two entries: 'before' with the old block, and :import_entry. Undoing the import brings back "until Friday".
--
-- {import_stops_more} is true if the import is stricter than `s`: it lasts longer, or it ends an exemption
-- (`spares_from`) for mail such as password resets. The cases are:
--
--   `grounds`                 import is stricter   import is not stricter
--   NULL                      start afresh         unchanged
--   has this import already   unchanged            unchanged
--   has room                  add the entry        add the entry
--   is full                   start afresh         NULL
UPDATE suppressions AS s
SET grounds = CASE
  -- Earlier imports have left entries, and one more fits.
  WHEN grounds IS NOT NULL AND (SELECT count(*) FROM json_each(grounds)) < :grounds_max
    THEN json_patch(grounds, :import_entry)
  -- There are no entries, or too many. Start afresh from the current block, which makes earlier imports final.
  WHEN {import_stops_more} THEN json_patch(json_object('before', json_array(reason, until, spares_from)), :import_entry)
  -- Otherwise there are too many entries, and the import is no stricter. The block becomes final.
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
