-- Erases a person's finished mails from stored batch requests. This is a step of `sealpost forget`, which erases one
-- person's data.
--
-- - {mails_to_forget} lists the ids of the finished mails that went to the person or mention them.
-- - {is_in_stored_request} is true if a stored provider request still contains the mail's recipients and text.
-- - {erase_from_requests} is the UPDATE that blanks each mail of `mail` in its batch's JSON body, provided that the
--   batch will never be sent again.
WITH mail (id) AS (
  SELECT o.id FROM outbox o WHERE o.id IN {mails_to_forget} AND {is_in_stored_request}
) {erase_from_requests}
RETURNING 1
