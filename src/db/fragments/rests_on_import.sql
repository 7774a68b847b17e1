-- Condition: the suppression `s` is that of one of :hashes, and the import :import can be taken out of it.
(s.recipient_hash IN (SELECT value FROM json_each(:hashes)) AND s.lifted_at IS NULL
    AND instr(s.grounds, '"' || :import || ' ') > 0)
