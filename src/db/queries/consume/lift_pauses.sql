-- A mail that went out to try whether a pause is over got an answer that proves that the account works: key
-- and account were passed before the provider looked at the mail. The pause is gone.
DELETE FROM pauses WHERE probe_token = :token
  AND EXISTS (SELECT 1 FROM json_each(:changes) c JOIN outbox proof ON proof.id = c.value ->> 'id'
    WHERE pauses.scope IN ('*', proof.family)
      AND c.value ->> 'outcome' IN ('accepted', 'refused', 'in_progress', 'payload_conflict'))
