-- Records that the mail :new_id, with which an operator sends the mail :id again, carries the same secrets, so that a
-- later revision repeats them.
--
-- `letter_secrets` links a fact (a key without its revision) to the mails that carry its one-time codes or links.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT fact, :new_id
FROM letter_secrets
WHERE outbox_id = :id
