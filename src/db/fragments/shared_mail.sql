-- The id of the mail that the caller recorded for the intent `j` before it was kept apart, or NULL. A mail of no
-- present app counts if it says the same to the same person: an earlier version, which stored no app, may have recorded it.
(SELECT before.id FROM json_each(j.value, '$.shared_keys') k CROSS JOIN intent_keys known ON known.key = k.value
    CROSS JOIN outbox before ON before.id = known.outbox_id
  WHERE before.app IN (SELECT value FROM json_each(:owners, '$.own'))
    OR (coalesce(before.app, '') NOT IN (SELECT value FROM json_each(:owners, '$.others'))
      AND before.recipient_hash = j.value ->> 'recipient_hash' AND NOT {other_fingerprint})
  LIMIT 1)
