-- Chooses the woken mail whose queue message will bring a consumer for all of them: the one that has had fewest.
UPDATE outbox
SET publish_count = publish_count + 1
WHERE id = ({woken_mails} ORDER BY publish_count, claim_count LIMIT 1)
RETURNING id
