-- Expression: the id of the mail (`before`) that the requested mail `j` repeats, if it was stored while the app still
-- shared its deduplication keys with other apps. Otherwise NULL.
--
-- For example, an app sends a mail with the key `order-7`, switches to private keys, and repeats the request. The key
-- then has another hash, but must still find the mail. `shared_keys` has the old hashes, and `intent_keys` maps hashes
-- to mails.
(
  SELECT before.id
  FROM json_each(j.value, '$.shared_keys') k
  CROSS JOIN intent_keys known ON known.key = k.value
  CROSS JOIN outbox before ON before.id = known.outbox_id
  -- Another app may have used the same key. {is_callers} checks that the mail is the calling app's.
  WHERE {is_callers}
    -- A mail whose app is unknown ({may_be_callers}) must have the same recipient, and must not differ in content
    -- ({other_fingerprint}).
    OR ({may_be_callers} AND before.recipient_hash = j.value ->> 'recipient_hash' AND NOT {other_fingerprint})
  LIMIT 1
)
