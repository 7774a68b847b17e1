-- The page of suppressions that follows a cursor of a release up to 0.5.0, which listed them by hash and family.
SELECT recipient_hash, family, reason, until, lifted_at, created_at, outbox_id
FROM suppressions
WHERE (recipient_hash, family) > (:after_hash, :after_family)
  AND (:all = 1 OR {suppression_in_force})
ORDER BY recipient_hash, family
LIMIT :rows_max
