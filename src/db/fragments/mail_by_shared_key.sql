-- Expression: the id of the mail (`existing`) that the `requested` mail repeats, if it was stored while the app still
-- shared its deduplication keys with other apps. Otherwise NULL.
--
-- For example, an app sends a mail with the key `order-7`, switches to private keys, and repeats the request. The key
-- then has another hash, but must still find the mail. `shared_keys` has the old hashes, and `intent_keys` maps hashes
-- to mails.
(
  SELECT existing.id
  FROM json_each(requested.value, '$.shared_keys') k
  CROSS JOIN intent_keys known ON known.key = k.value
  CROSS JOIN outbox existing ON existing.id = known.outbox_id
  -- Another app may have used the same key. {belongs_to_caller} checks that the mail is the calling app's.
  WHERE {belongs_to_caller}
    -- A mail whose app is unknown ({has_unknown_app}) must have the same recipient, and must not differ in content
    -- ({fingerprint_differs}).
    OR (
      {has_unknown_app} AND existing.recipient_hash = requested.value ->> 'recipient_hash' AND NOT {fingerprint_differs}
    )
  LIMIT 1
)
