-- Lists a page of the mails that ended between :from and :until and failed to reach at least one recipient, the newest
-- first. `place` and `seq` are the cursor for the next page.
--
-- Mails that have not ended, but are refused while others pass, stand at the time when they were recorded.
SELECT id, seq, family, status, cause, delivery, created_at, NULL AS waits_until, settled_at, settled_at AS place,
  {bounce_type} AS bounce_type,
  (
    -- Of several recipients, one who is still owed the mail, as [status, cause, delivery, bounce type]. The mail's own
    -- result may be that of somebody who has a copy by now.
    SELECT json_array(o.status, o.cause, coalesce(o.delivery, ''), coalesce({bounce_type}, ''))
    FROM (SELECT o.seq AS mail_seq WHERE EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id))
    CROSS JOIN outbox_people o ON o.seq = mail_seq
    WHERE {has_missed} AND NOT {is_not_meant} AND {why_not_owed} IS NULL
    ORDER BY {bounce_type} = :bounce_type DESC, {fault} = :fault DESC, o.position
    LIMIT 1
  ) AS owed
FROM unreached_mails o
WHERE (settled_at, seq) < (:after, :after_seq)
  AND settled_at BETWEEN :from AND :until
  AND (:family IS NULL OR family = :family)
  AND (:bounce_type IS NULL OR coalesce(instr(owed, json_quote(:bounce_type)), {bounce_type} = :bounce_type))
  AND (:fault IS NULL OR {fault} = :fault)
  AND {is_owed}
UNION ALL
SELECT id, seq, family, status, cause, delivery, created_at, next_attempt_at, settled_at, created_at,
  {bounce_type}, NULL
FROM ({put_off_mails}) o
WHERE (created_at, seq) < (:after, :after_seq)
  AND created_at BETWEEN :from AND :until
  AND {passes_list_filter}
  AND (:fault IS NULL OR {fault} = :fault)
ORDER BY place DESC, seq DESC
LIMIT :rows_max
