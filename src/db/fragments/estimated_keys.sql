-- Expression: about how many rows `intent_keys` has, or 0 unless :scans. Keys are hashes in hexadecimal, so one in
-- 1,024 is below '004'.
iif(:scans, (SELECT 1024 * count(*) FROM intent_keys WHERE key < '004'), 0)
