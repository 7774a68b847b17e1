-- Erases old mails from stored batch requests, which contain several mails. Such a request outlives a mail if the
-- outcome of another is still unknown. This is a step of pruning, which removes the personal data of mails that ended
-- by :settled_until.
--
-- {erase_from_requests} is the UPDATE that blanks each mail of `mail` in its batch's JSON body, provided that the batch
-- will never be sent again.
--
-- {mails_to_prune} lists the ids of the oldest such mails that are not pruned yet, up to :rows_max.
WITH mail (id) AS {mails_to_prune} {erase_from_requests}
