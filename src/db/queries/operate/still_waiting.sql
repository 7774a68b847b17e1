-- Counts the matching mails that still wait for their next attempt after try_now.sql has made a page of them due.
-- :kept_back lists the causes of waiting that the operation does not override.
SELECT count(*) AS remaining
FROM (
  SELECT 1
  FROM outbox INDEXED BY outbox_tries
  WHERE status = 'retry'
    AND next_attempt_at > :now
    AND coalesce(not_before, 0) <= :now
    AND cause NOT IN (SELECT value FROM json_each(:kept_back))
    AND (:family IS NULL OR family = :family)
    AND (:ids IS NULL OR id IN (SELECT value FROM json_each(:ids)))
  ORDER BY next_attempt_at
  LIMIT :rows_max
)
