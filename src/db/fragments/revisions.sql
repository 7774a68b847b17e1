-- The mails under :keys with their facts and revisions. A key that the caller shared with other apps before it was
-- kept apart finds only its own mail.
SELECT j.value ->> 'fact' AS fact, before.id, before.revision
    FROM json_each(:keys) j CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
      CROSS JOIN outbox before ON before.id = known.outbox_id
    WHERE NOT j.value ->> 'is_shared' OR {is_callers}
