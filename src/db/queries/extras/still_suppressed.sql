-- The reason of a suppression that still applies to this recipient and family.
SELECT s.reason
FROM (
  SELECT recipient_hash, family FROM outbox WHERE id = :id UNION ALL SELECT :recipient_hash, :family
    WHERE :id IS NULL) w
  JOIN suppressions s ON s.recipient_hash = w.recipient_hash AND s.family IN ('*', w.family)
WHERE {suppression_in_force}
LIMIT 1
