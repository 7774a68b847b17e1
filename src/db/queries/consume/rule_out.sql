-- Rules out the ambiguous attempts of mails whose request was refused for its bytes, also those that are still open:
-- they carry the same bytes. The triggers then take them out of `doubts`. :changes lists only such mails.
UPDATE attempts SET ruled_out_at = :now
WHERE outbox_id IN (SELECT o.id FROM json_each(:changes) c CROSS JOIN outbox o ON o.id = c.value ->> 'id'
    WHERE o.claim_token = :token AND o.request_id IN (SELECT refused.request_id
      FROM (SELECT DISTINCT a.request_id
        FROM json_each(:changes) c CROSS JOIN attempts a ON a.id = c.value ->> 'attempt') AS refused
      WHERE NOT EXISTS (SELECT 1 FROM outbox m WHERE m.request_id = refused.request_id AND {shows_acceptance})))
  AND request_id = (SELECT request_id FROM outbox WHERE id = attempts.outbox_id)
  AND ruled_out_at IS NULL AND (outcome IS NULL OR outcome = 'ambiguous')
