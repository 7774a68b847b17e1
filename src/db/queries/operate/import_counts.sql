-- Summarises what importing a suppression list is about to do: how many recipients it suppresses or leaves unchanged,
-- and the hashes of those whose suppression stays lifted.
SELECT
  coalesce(sum(is_new), 0) AS suppressed,
  coalesce(sum(NOT is_new AND NOT is_lifted), 0) AS unchanged,
  coalesce(group_concat(iif(is_lifted, recipient_hash, NULL)), '') AS lifted
FROM {imported}
