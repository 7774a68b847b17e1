-- Erases old mails from stored batch requests, which contain several mails. Such a request outlives a mail if the
-- outcome of another is still unknown. This is a step of pruning, which removes the personal data of mails that ended
-- by :settled_until.
--
-- {erase_from_requests} is the UPDATE that blanks each mail of `mail` in its batch's JSON body, provided that the batch
-- will never be sent again.
WITH mail (id) AS (
  SELECT id
  FROM outbox
  WHERE settled_at <= :settled_until AND pruned_at IS NULL
  ORDER BY settled_at
  LIMIT :rows_max
) {erase_from_requests}
