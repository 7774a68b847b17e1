-- Sets `letter_gone` ("content deleted") on the mails whose content the prune_resolved_*.sql statements have just
-- deleted. A trigger then deletes their stored provider requests, unless other mails still need them.
--
-- A mail is resolved when its outcome is unknown and an operator has sent it again. Its retention counts from then, and
-- is over if that was by :settled_until.
--
-- {resolved_mails_to_prune} lists the ids of the oldest such mails that still have content, up to :rows_max.
UPDATE outbox
SET letter_gone = 1
WHERE id IN {resolved_mails_to_prune}
