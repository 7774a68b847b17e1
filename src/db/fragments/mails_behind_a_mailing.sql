-- Query: if :ids has bulk mail, and more mails than one claim has calls, the other new mails that have lately become
-- due.
--
-- The queue has no priorities, so when a provider is slower than the rate limit, their messages wait behind those of
-- the mailing. The latest 200 mails cover more than the time between two claims, in which one batch arrives.
SELECT id
FROM (
  SELECT id, bulk, request_id
  FROM outbox INDEXED BY outbox_owed
  -- These are the index's condition and its expression.
  WHERE relay_at IS NOT NULL AND claim_token IS NULL AND cause NOT IN ('held', 'paused', 'outside_hours', 'app_limit')
    AND (bulk = 0 OR doubts > 0 OR status = 'enqueued')
    AND max(created_at, kept_until, coalesce(not_before, 0)) <= :now
  ORDER BY max(created_at, kept_until, coalesce(not_before, 0)) DESC
  LIMIT CASE
    WHEN json_array_length(:ids) <= :calls_max THEN 0
    WHEN EXISTS (SELECT 1 FROM json_each(:ids) listed CROSS JOIN outbox o ON o.id = listed.value WHERE o.bulk) THEN 200
    ELSE 0
  END
)
WHERE bulk = 0 AND request_id IS NULL
