-- The id of the mail that the caller recorded for the intent `j` before it was kept apart, or NULL. A mail that may be
-- the caller's counts if it says the same to the same person.
(SELECT before.id FROM json_each(j.value, '$.shared_keys') k CROSS JOIN intent_keys known ON known.key = k.value
    CROSS JOIN outbox before ON before.id = known.outbox_id
  WHERE {is_callers}
    OR ({may_be_callers} AND before.recipient_hash = j.value ->> 'recipient_hash' AND NOT {other_fingerprint})
  LIMIT 1)
