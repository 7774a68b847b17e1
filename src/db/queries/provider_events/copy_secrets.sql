-- Runs when an operator sends the mail :id again as :new_id, and records that both carry the same one-time codes or
-- links.
--
-- `letter_secrets` records which mails carry the one-time codes or links for an app's key (`fact`), so that a corrected
-- version of the mail can repeat them.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT fact, :new_id
FROM letter_secrets
WHERE outbox_id = :id
