-- Lists a page of the mails that ended between :from and :until and failed to reach at least one recipient, the newest
-- first. `place` and `seq` are the cursor for the next page.
--
-- Mails that have not ended, but are refused while others pass, stand at the time when they were recorded.
SELECT id, seq, family, status, cause, delivery, created_at, NULL AS waits_until, settled_at, settled_at AS place,
  {bounce_type} AS bounce_type
FROM unreached_mails o
WHERE (settled_at, seq) < (:after, :after_seq)
  AND settled_at BETWEEN :from AND :until
  AND {passes_list_filter}
  AND (:fault IS NULL OR {fault} = :fault)
  AND {is_owed}
UNION ALL
SELECT id, seq, family, status, cause, delivery, created_at, next_attempt_at, settled_at, created_at, {bounce_type}
FROM ({put_off_mails}) o
WHERE (created_at, seq) < (:after, :after_seq)
  AND created_at BETWEEN :from AND :until
  AND {passes_list_filter}
  AND (:fault IS NULL OR {fault} = :fault)
ORDER BY place DESC, seq DESC
LIMIT :rows_max
