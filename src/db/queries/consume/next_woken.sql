-- Chooses the woken mail whose queue message will bring a consumer for all of them: the one that has had fewest.
--
-- Mails that were woken earlier have such a message, unless the caller is its consumer and has left them (:continues).
UPDATE outbox
SET publish_count = publish_count + 1
WHERE id = ({woken_mails} AND (updated_at = :now OR :continues) ORDER BY publish_count, claim_count LIMIT 1)
RETURNING id
