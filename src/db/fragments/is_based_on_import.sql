-- Condition, used when an operator undoes the import of a list of addresses to block: the suppression `s` is for one of
-- the addresses :hashes, has not been lifted, and has the import with the id :import among its sources.
--
-- `grounds` lists those sources as a JSON object with keys that begin with "IMPORT_ID ", which instr() looks for.
(
  s.recipient_hash IN (SELECT value FROM json_each(:hashes))
  AND s.lifted_at IS NULL
  AND instr(s.grounds, '"' || :import || ' ') > 0
)
