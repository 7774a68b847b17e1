-- Deletes the `letter_secrets` rows of old mails. This is a step of pruning, which removes the personal data of mails
-- that ended by :settled_until.
--
-- `letter_secrets` records which mail holds the one-time codes or links of a request, so that a corrected version of
-- that mail can repeat them.
--
-- {mails_to_prune} lists the ids of the oldest such mails that are not pruned yet, up to :rows_max.
DELETE FROM letter_secrets
WHERE outbox_id IN {mails_to_prune}
