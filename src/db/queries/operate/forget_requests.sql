-- Marks the content of a person's resolved `unknown` mails as deleted. A trigger then deletes their stored provider
-- requests, unless other mails still need them. This is a step of `forget`, which erases one person's data.
--
-- `letter_gone` is 1 once the content of a resolved mail has been deleted.
UPDATE outbox
SET letter_gone = 1
WHERE resolved_at IS NOT NULL AND letter_gone = 0 AND id IN {mails_to_forget}
