-- Lists the kept erasures that the restored operator log lacks, and that therefore have to be repeated.
SELECT subject AS recipient_hash, at, operator, note, selection
FROM outbox_kept_erasures kept
WHERE NOT EXISTS (
  SELECT 1 FROM operator_log WHERE subject = kept.subject AND at = kept.at AND action = 'person_forgotten'
)
ORDER BY subject, at
LIMIT :rows_max
