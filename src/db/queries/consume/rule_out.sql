-- Marks earlier attempts as certainly not accepted, after the provider has refused their request for its bytes.
-- Ambiguous and open attempts carried the same bytes, so they were refused too, and triggers stop counting them as in
-- doubt. This statement runs when the consumer records its results: :changes has an item `c` for each mail concerned.
UPDATE attempts
SET ruled_out_at = :now
WHERE
  outbox_id IN (
    SELECT o.id
    FROM json_each(:changes) c
    CROSS JOIN outbox o ON o.id = c.value ->> 'id'
    WHERE o.claim_token = :token
      AND o.request_id IN (
        SELECT refused.request_id
        FROM (
          SELECT DISTINCT a.request_id
          FROM json_each(:changes) c
          CROSS JOIN attempts a ON a.id = c.value ->> 'attempt'
        ) AS refused
        -- Evidence that any mail of the request was accepted outweighs the refusal.
        WHERE NOT EXISTS (SELECT 1 FROM outbox m WHERE m.request_id = refused.request_id AND {shows_acceptance})
      )
  )
  AND request_id = (SELECT request_id FROM outbox WHERE id = attempts.outbox_id)
  AND ruled_out_at IS NULL
  AND (outcome IS NULL OR outcome = 'ambiguous')
