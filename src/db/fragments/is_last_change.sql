-- Condition: the stored `change` is the one that the item `asked` of :changes has made. A late one has made none.
(
  change.key = asked.value ->> 'key' AND change.request_hash = asked.value ->> 'request_hash'
  -- A Worker with other hashing secrets may have stored a later one under only some of the key's hashes.
  AND NOT EXISTS (
    SELECT 1 FROM json_each(asked.value, '$.first_keys') hashed
    CROSS JOIN outbox_key_changes later ON later.key = hashed.value
    WHERE (later.committed_at, later.committed_seq) > (change.committed_at, change.committed_seq)
  )
)
