-- From now on the mail server may take these mails, if the claim still holds them. The triggers count their attempts
-- in `doubts`.
UPDATE attempts SET ruled_out_at = NULL
WHERE id IN (SELECT value FROM json_each(:attempts)) AND closed_at IS NULL
  AND EXISTS (SELECT 1 FROM outbox o WHERE o.id = attempts.outbox_id AND o.claim_token = :token)
RETURNING id
