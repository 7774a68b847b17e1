-- Expression: the id of the stored mail that has the same deduplication key (such as `order-7`) as the requested mail
-- `requested`, or NULL.
--
-- `intent_keys` maps hashes of keys to mails. `keys` in `requested` lists several hashes of the one key, because the
-- hashing secret or the app's name may have changed. `spellings` lists those of the same key in other spellings, such
-- as 7 for "7". The first match in list order (`k.key` is the array index) wins.
coalesce(
  (
    SELECT known.outbox_id
    FROM json_each(requested.value, '$.keys') k
    CROSS JOIN intent_keys known ON known.key = k.value ->> 'key'
    ORDER BY k.key
    LIMIT 1
  ),
  (
    SELECT known.outbox_id
    FROM json_each(requested.value, '$.spellings') spelling
    CROSS JOIN intent_keys known ON known.key = spelling.value
    ORDER BY spelling.key
    LIMIT 1
  )
)
