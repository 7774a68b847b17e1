-- Runs when an operator sends the mail :id again as :new_id, and records that both carry the same one-time codes or
-- links.
--
-- `letter_secrets` lists the mails that carry such codes, so that a corrected version of a mail can repeat them. `fact`
-- is a hash of the deduplication key, which all versions of the mail share.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT fact, :new_id
FROM letter_secrets
WHERE outbox_id = :id
