-- What these intents would come to if they were recorded now.
SELECT j.key AS position, o.id, (SELECT status FROM outbox WHERE seq = {in_its_place}) AS status,
  {fingerprint_conflict} AS changed,
  {suppression_stops_intent} AS suppressed
FROM json_each(:intents) j
  LEFT JOIN outbox o ON o.id = coalesce({known_mail}, {shared_mail},
      (SELECT named.id FROM outbox named WHERE named.send_id = j.value ->> 'send_id' AND named.relay_at IS NOT NULL
        ORDER BY named.seq LIMIT 1),
      ({formerly_named}))
ORDER BY j.key
