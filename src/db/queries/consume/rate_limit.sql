-- Reads the rate limits that apply to the mails of the claim :token: those of the providers (:lanes), of the mails'
-- families, and of their recipients' domains.
--
-- `pace` holds each rate limit bucket with the time of its next free slot.
SELECT p.name, p.next_free_at
FROM (
  SELECT value AS name
  FROM json_each(:lanes)
  UNION
  SELECT 'family:' || family
  FROM outbox
  WHERE claim_token = :token
  UNION
  SELECT 'domain:' || domain_hash
  FROM outbox
  WHERE claim_token = :token
  UNION
  SELECT 'domain:' || r.domain_hash
  FROM outbox o
  JOIN outbox_recipients r ON r.outbox_id = o.id
  WHERE o.claim_token = :token
) taken
JOIN pace p ON p.name = taken.name
