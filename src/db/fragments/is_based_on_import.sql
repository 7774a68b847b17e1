-- Condition for undoing the import :import: the suppression `s` belongs to one of the recipients :hashes, is not
-- lifted, and is based on that import. A key in its JSON begins with the import's id and a space.
--
-- `grounds` records which imports a suppression is based on, so that an import can be undone.
(
  s.recipient_hash IN (SELECT value FROM json_each(:hashes))
  AND s.lifted_at IS NULL
  AND instr(s.grounds, '"' || :import || ' ') > 0
)
