-- Condition: the intent `j` gives its fact another meaning than the recorded mail does or, if none is recorded, than an
-- earlier intent of the same request does.
(j.value ->> 'contradicts'
    AND NOT EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key')
  OR EXISTS (SELECT 1 FROM json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
      JOIN outbox before ON before.id = known.outbox_id
    WHERE {other_fingerprint}))
