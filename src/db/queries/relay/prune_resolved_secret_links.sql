-- Deletes the `letter_secrets` rows of resolved mails after the retention period. A mail is resolved when its outcome
-- is unknown and an operator has sent it again. Its retention counts from then, and is over if that was by
-- :settled_until.
--
-- - `letter_secrets` records which mails carry one-time codes or links, so that a corrected version of such a mail
--   can repeat them.
-- - {resolved_mails_to_prune} lists the ids of the oldest such mails that still have content, up to :rows_max.
DELETE FROM letter_secrets
WHERE outbox_id IN {resolved_mails_to_prune}
