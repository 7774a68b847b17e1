-- Expression: the id of the recorded mail that the intent `j` (an app's request for one mail) repeats, or NULL. An
-- intent has several hashes of its key, such as one for each accepted secret. The first one that is stored decides.
(
  SELECT known.outbox_id
  FROM json_each(j.value, '$.keys') k
  CROSS JOIN intent_keys known ON known.key = k.value ->> 'key'
  ORDER BY k.key
  LIMIT 1
)
