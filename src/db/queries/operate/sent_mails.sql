-- Lists a page of the mails that a provider accepted between :from and :until, the newest first. `place` and `seq` are
-- the cursor for the next page.
--
-- All lists of mails have the same columns, so `waits_until` is present but unused.
SELECT id, seq, family, status, cause, delivery, created_at, NULL AS waits_until, settled_at, settled_at AS place,
  {bounce_type} AS bounce_type
FROM outbox o
WHERE status = 'sent'
  AND (settled_at, seq) < (:after, :after_seq)
  AND settled_at BETWEEN :from AND :until
  AND {passes_list_filter}
ORDER BY settled_at DESC, seq DESC
LIMIT :rows_max
