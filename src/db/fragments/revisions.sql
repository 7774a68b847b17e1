-- The mails under :keys with their facts and revisions. A key that the caller shared with other apps before it was
-- kept apart finds only its own mail. A revision that max_per_recipient has stopped replaces no other.
SELECT j.value ->> 'fact' AS fact, before.id, before.revision
    FROM json_each(:keys) j CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
      CROSS JOIN outbox before ON before.id = known.outbox_id AND before.cause <> 'recipient_limit'
    WHERE NOT j.value ->> 'is_shared' OR {is_callers}
