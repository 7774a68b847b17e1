-- The FROM and WHERE of a subquery that finds the replacement of the mail `o`, but only if both are for the same single
-- recipient. The dashboard shows a state beside a recipient, for whom a copy to somebody else is irrelevant.
--
-- - `first_id` links an original mail and the mails that operators sent in its place.
-- - `told` is the mail whose state is reported: `o` itself, or a mail that an operator sent in its place.
FROM outbox told
WHERE o.first_id IS NOT NULL
  AND told.seq = {reported_mail_seq}
  AND told.recipient_hash = o.recipient_hash
  AND NOT EXISTS (SELECT 1 FROM outbox_recipients several WHERE several.outbox_id = o.id)
