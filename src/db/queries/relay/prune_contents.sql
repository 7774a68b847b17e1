-- Deletes the content of old mails. This is a step of pruning, which removes the personal data of mails that ended by
-- :settled_until.
--
-- `letters` holds each mail's content.
--
-- {mails_to_prune} lists the ids of the oldest such mails that are not pruned yet, up to :rows_max.
DELETE FROM letters
WHERE outbox_id IN {mails_to_prune}
