-- Stores the key of each `requested` mail that was merged into another by its label (`send_id`), so that it sends
-- nothing when it is repeated, even after that mail has gone out. It runs after record_keys.sql, so only those keys are
-- still unknown. The mail has another request's content, so the key gets its own fingerprint.
INSERT INTO intent_keys (key, secret_id, outbox_id, fingerprint)
SELECT hashed.value ->> 'key', hashed.value ->> 'secret_id', existing.id,
  -- A later request that finds this hash has the same hashing secret, and may lack the others.
  coalesce(
    (
      SELECT max(same.value ->> 'fingerprint') FROM json_each(requested.value, '$.keys') same
      WHERE same.value ->> 'secret_id' = hashed.value ->> 'secret_id'
    ),
    requested.value ->> 'fingerprint'
  )
FROM json_each(:intents) requested
CROSS JOIN outbox existing ON existing.id = coalesce(
  -- {mail_by_send_id} is the oldest unfinished mail with the label.
  {mail_by_send_id},
  (
    -- Or it is another item of this request, whose mail has ended at once, for example as expired.
    SELECT inserted.id
    FROM json_each(:intents) item
    JOIN outbox inserted ON inserted.id = item.value ->> 'id'
    WHERE inserted.send_id = requested.value ->> 'send_id'
    -- Prefer an item that was to be sent (it has a queueing time, `relay_at`), and then the first in the list.
    ORDER BY item.value ->> 'relay_at' IS NULL, item.key
    LIMIT 1
  )
)
JOIN json_each(requested.value, '$.keys') hashed
-- An item with `skips_insert` repeats the key of an earlier one.
WHERE NOT requested.value ->> 'skips_insert' AND {mail_by_key} IS NULL AND hashed.value ->> 'is_lookup_only' IS NOT TRUE
ON CONFLICT (key) DO NOTHING
