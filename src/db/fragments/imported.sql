-- A table of the recipients of an import: whether it stops more of their mail, and whether it leaves a lift alone.
(SELECT h.value AS recipient_hash, max(s.lifted_at IS NOT NULL) AS is_lifted,
    max(s.lifted_at IS NULL AND (s.reason IS NULL OR {import_stops_more})) AS is_new
  FROM json_each(:hashes) h CROSS JOIN json_each(:families) f
    LEFT JOIN suppressions s ON s.recipient_hash = h.value AND s.family = f.value
  GROUP BY h.value)
