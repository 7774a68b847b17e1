-- The id of the mail that the caller recorded for the intent `j` before it was kept apart, or NULL. One that is
-- nobody's must also say the same.
(SELECT before.id FROM json_each(j.value, '$.shared_keys') k CROSS JOIN intent_keys known ON known.key = k.value
    CROSS JOIN outbox before ON before.id = known.outbox_id
  WHERE {is_callers} AND (before.app IN (SELECT value FROM json_each(:owners, '$.own')) OR NOT {other_fingerprint})
  LIMIT 1)
