-- What these intents would come to if they were recorded now.
SELECT j.key AS position, o.id, o.status,
  {other_meaning} AS changed,
  {suppression_stops_intent} AS suppressed
FROM json_each(:intents) j
  LEFT JOIN outbox o ON o.id = coalesce((
    SELECT known.outbox_id FROM json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
      LIMIT 1),
      (SELECT before.id FROM json_each(j.value, '$.shared_keys') k JOIN intent_keys known ON known.key = k.value
        JOIN outbox before ON before.id = known.outbox_id WHERE {was_recorded_by_app} LIMIT 1),
      (SELECT named.id FROM outbox named WHERE named.send_id = j.value ->> 'send_id' AND named.relay_at IS NOT NULL
        ORDER BY named.seq LIMIT 1))
ORDER BY j.key
