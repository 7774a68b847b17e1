-- Erases the stored provider requests of a person's resolved mails: those whose outcome stayed unknown, and that an
-- operator sent again. This is a step of `sealpost forget`, which erases one person's data.
--
-- Setting `letter_gone` ("content deleted") fires a trigger that deletes the request, unless other mails still need it.
--
-- {mails_to_forget} lists the ids of the finished mails that went to the person or mention them.
UPDATE outbox
SET letter_gone = 1
WHERE resolved_at IS NOT NULL AND letter_gone = 0 AND id IN {mails_to_forget}
