-- Lists a page of suppressions (blocks on mail to an address), the newest first. With :all, it includes those that have
-- expired or were lifted.
--
-- {suppression_in_force} is true if the suppression has neither expired nor been lifted.
SELECT recipient_hash, family, reason, until, lifted_at, created_at, outbox_id, spares_from, complained_about
FROM suppressions
WHERE (created_at, recipient_hash, family) < (:after_at, :after_hash, :after_family)
  AND (:all = 1 OR {suppression_in_force})
ORDER BY created_at DESC, recipient_hash DESC, family DESC
LIMIT :rows_max
