-- Removes a pause whose probe got an answer which proves that the account works: the provider checks key and account
-- before it looks at the mail.
DELETE FROM pauses WHERE probe_token = :token
  AND EXISTS (SELECT 1 FROM json_each(:changes) c JOIN outbox proof ON proof.id = c.value ->> 'id'
    WHERE pauses.scope IN ('*', proof.family)
      AND c.value ->> 'outcome' IN ('accepted', 'refused', 'in_progress', 'payload_conflict'))
