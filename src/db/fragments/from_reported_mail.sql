-- The FROM and WHERE of a subquery that finds the mail whose state the dashboard shows for the mail `o`,
-- after an operator has sent a replacement. `first_id` is set only if there is a replacement.
--
-- Both mails must be for the same single recipient. If a mail to Ann failed and its copy to Bob was delivered, the
-- dashboard must not show "delivered" beside Ann.
--
-- {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
FROM outbox reported
WHERE o.first_id IS NOT NULL
  AND reported.seq = {reported_mail_seq}
  AND reported.recipient_hash = o.recipient_hash
  -- Only a mail with several recipients has rows in this table.
  AND NOT EXISTS (SELECT 1 FROM outbox_recipients recipient WHERE recipient.outbox_id = o.id)
