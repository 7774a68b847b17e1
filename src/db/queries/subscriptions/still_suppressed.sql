-- The reason of a suppression that still applies to this recipient and family.
SELECT s.reason
FROM {subscriber} w
  CROSS JOIN suppressions s ON s.recipient_hash = w.recipient_hash AND s.family IN ('*', w.family)
WHERE {suppression_in_force}
LIMIT 1
