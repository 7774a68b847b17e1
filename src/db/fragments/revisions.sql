-- The mails under :keys with their facts and revisions. A key that all apps share comes with a recipient, and finds
-- only the caller's mail.
SELECT j.value ->> 'fact' AS fact, before.id, before.revision
    FROM json_each(:keys) j CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
      CROSS JOIN outbox before ON before.id = known.outbox_id
    WHERE j.value ->> 'recipient_hash' IS NULL OR {is_callers}
