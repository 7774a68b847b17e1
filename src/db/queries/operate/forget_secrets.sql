-- Deletes the `letter_secrets` rows of a person's finished mails. This is a step of `sealpost forget`, which erases one
-- person's data.
--
-- - `letter_secrets` records which mails carry the one-time codes or links for an app's key (`fact`), so that a
--   corrected version of the mail can repeat them.
-- - {mails_to_forget} lists the ids of the finished mails that have the person in `to` or mention them.
DELETE FROM letter_secrets WHERE outbox_id IN {mails_to_forget}
