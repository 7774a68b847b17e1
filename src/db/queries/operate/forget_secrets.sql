-- Deletes the links to the secrets in a person's finished mails. This is a step of `forget`, which erases one person's
-- data.
--
-- `letter_secrets` links a fact (a key without its revision) to the mails that carry its one-time codes or links.
DELETE FROM letter_secrets WHERE outbox_id IN {mails_to_forget}
