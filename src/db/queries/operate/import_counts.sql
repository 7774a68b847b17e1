-- Summarises what importing a suppression list is about to do: how many recipients it suppresses or leaves unchanged,
-- and the hashes of those whose suppression (a block on mail to an address) stays lifted.
--
-- {imported} has a row for each recipient in the list. `is_new` means that more of their mail will be blocked, and
-- `is_lifted` that an earlier block was lifted, which an import respects.
SELECT
  coalesce(sum(is_new), 0) AS suppressed,
  coalesce(sum(NOT is_new AND NOT is_lifted), 0) AS unchanged,
  coalesce(group_concat(iif(is_lifted, recipient_hash, NULL)), '') AS lifted
FROM {imported}
