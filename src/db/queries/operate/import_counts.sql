-- What an import is about to do.
SELECT coalesce(sum(is_new), 0) AS suppressed, coalesce(sum(NOT is_new AND NOT is_lifted), 0) AS unchanged,
  coalesce(group_concat(iif(is_lifted, recipient_hash, NULL)), '') AS lifted
FROM {imported}
