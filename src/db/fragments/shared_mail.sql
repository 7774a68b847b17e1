-- Expression: the id of the mail that the calling app recorded for the intent `j` while it still shared its keys with
-- other apps, or NULL. A mail whose app is uncertain counts if it has the same recipient and fingerprint (content
-- hash).
(
  SELECT before.id
  FROM json_each(j.value, '$.shared_keys') k
  CROSS JOIN intent_keys known ON known.key = k.value
  CROSS JOIN outbox before ON before.id = known.outbox_id
  WHERE {is_callers}
    OR ({may_be_callers} AND before.recipient_hash = j.value ->> 'recipient_hash' AND NOT {other_fingerprint})
  LIMIT 1
)
