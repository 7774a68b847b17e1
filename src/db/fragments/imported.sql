-- Subquery: predicts the effect of importing a list of addresses to block for the :families. :ends has their
-- hashes as keys. It has a row for each address:
--
-- - `is_lifted`: a suppression of the address was lifted earlier. The import leaves it lifted.
-- - `is_new`: more mail will be blocked. Either there is no suppression `s` yet (`s.reason` is NULL), or the import
--   lasts longer or has fewer exemptions ({import_stops_more}).
(
  SELECT
    listed.key AS recipient_hash,
    max(
      s.lifted_at IS NOT NULL
      -- A single family's lift, whatever it has lifted, frees an unsubscriber from that family.
      OR f.value = 'with-unsubscribe' AND :reason = 'unsubscribed' AND EXISTS (
        SELECT 1 FROM suppressions own
        WHERE own.recipient_hash = listed.key AND own.family <> '*' AND own.lifted_at IS NOT NULL
      )
    ) AS is_lifted,
    max(s.lifted_at IS NULL AND (s.reason IS NULL OR {import_stops_more})) AS is_new
  FROM json_each(:ends) listed
  CROSS JOIN json_each(:families) f
  LEFT JOIN suppressions s ON s.recipient_hash = listed.key AND s.family = f.value
  GROUP BY listed.key
)
