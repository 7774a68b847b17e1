-- Subquery: the effect that importing a suppression list will have on each recipient in :hashes, for :families.
-- `is_new` means that more of their mail will be blocked. `is_lifted` means that they have a lifted suppression, which
-- the import leaves lifted.
(
  SELECT
    h.value AS recipient_hash,
    max(s.lifted_at IS NOT NULL) AS is_lifted,
    max(s.lifted_at IS NULL AND (s.reason IS NULL OR {import_stops_more})) AS is_new
  FROM json_each(:hashes) h
  CROSS JOIN json_each(:families) f
  LEFT JOIN suppressions s ON s.recipient_hash = h.value AND s.family = f.value
  GROUP BY h.value
)
