-- Makes the import of a suppression list (blocked addresses) undoable for recipients who are already suppressed. It
-- runs just before suppress.sql applies the import to the recipients :hashes and the kinds of mail :families.
--
-- Example: an address is blocked until Friday, and an import blocks it for good. `grounds` then records both sources,
-- so that undoing the import brings back "until Friday".
--
-- `grounds` is a JSON object that maps each source to [reason, until, spares_from], and :ground is such an object with
-- only this import. `spares_from` is the time from which mail that the person asks for, such as a password reset, is
-- exempt. {import_stops_more} is true if the import blocks for longer than `s` does, or removes that exemption.
UPDATE suppressions AS s
SET grounds = CASE
  -- Add the import to the existing sources.
  WHEN grounds IS NOT NULL AND (SELECT count(*) FROM json_each(grounds)) < :grounds_max
    THEN json_patch(grounds, :ground)
  -- For the first import, or beyond :grounds_max, the current state is saved as 'before'. Earlier imports then cannot
  -- be undone any more.
  WHEN {import_stops_more} THEN json_patch(json_object('before', json_array(reason, until, spares_from)), :ground)
END
WHERE recipient_hash IN (SELECT value FROM json_each(:hashes))
  AND family IN (SELECT value FROM json_each(:families))
  AND lifted_at IS NULL
  -- A row with sources changes if this one is new. A row without any (NULL) changes only if the import blocks more.
  AND coalesce(json_patch(grounds, :ground) <> grounds, {import_stops_more})
