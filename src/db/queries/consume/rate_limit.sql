-- When each bucket of the pace that the claim's mails use has room again.
SELECT p.name, p.next_free_at
FROM (SELECT value AS name FROM json_each(:lanes)
    UNION SELECT 'family:' || family FROM outbox WHERE claim_token = :token
    UNION SELECT 'domain:' || domain_hash FROM outbox WHERE claim_token = :token
    UNION SELECT 'domain:' || r.domain_hash FROM outbox o JOIN outbox_recipients r ON r.outbox_id = o.id
      WHERE o.claim_token = :token) taken
  JOIN pace p ON p.name = taken.name
