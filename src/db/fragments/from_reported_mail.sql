-- The FROM and WHERE of a subquery that finds `reported`, the mail whose state operators see for the mail `o`. For
-- example, `o` failed and an operator sent a replacement successfully, so `o` is shown as sent. The caller supplies the
-- SELECT, and uses the state of `o` itself if there is no row.
--
-- Both mails must be for the same single recipient. If a mail to Ann failed and its replacement was delivered to Bob,
-- the dashboard must not show "delivered" beside Ann.
FROM outbox reported
-- `first_id` links an original and its replacements. It is NULL for every other mail.
WHERE o.first_id IS NOT NULL
  -- {reported_mail_seq} is the row number of the mail that got furthest among `o` and its replacements.
  AND reported.seq = {reported_mail_seq}
  AND reported.recipient_hash = o.recipient_hash
  -- Only a mail with several recipients has rows in this table.
  AND NOT EXISTS (SELECT 1 FROM outbox_recipients recipient WHERE recipient.outbox_id = o.id)
