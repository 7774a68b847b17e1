-- Marks mails as pruned. This is a step of pruning, which removes the personal data of mails that ended by
-- :settled_until. It runs last, because the mark takes the mails out of the selection that the other steps share.
--
-- {mails_to_prune} lists the ids of the oldest such mails that are not pruned yet, up to :rows_max.
UPDATE outbox
SET pruned_at = :now, search_text = NULL
WHERE id IN {mails_to_prune}
