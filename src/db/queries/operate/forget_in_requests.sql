-- Erases a person's finished mails from stored batch requests. This is a step of `sealpost forget`, which erases one
-- person's data.
--
-- - {mails_to_forget} lists the ids of the finished mails that have the person in `to` or mention them.
-- - {is_in_stored_request} is true if a stored provider request still contains the mail's recipients and text.
-- - {erase_from_requests} is the UPDATE that blanks each mail of `mail` in its batch's JSON body, provided that the
--   batch will never be sent again.
WITH mail (id) AS (
  SELECT o.id
  FROM outbox o
  WHERE o.id IN (SELECT id FROM {mails_to_forget} UNION ALL SELECT id FROM {mails_taken_out_of})
    AND {is_in_stored_request}
) {erase_from_requests}
RETURNING 1
