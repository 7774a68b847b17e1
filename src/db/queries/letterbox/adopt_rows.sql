-- Links each letter to its mail and empties it. The mail is found as for the intake's answer: by key, or else by the
-- name of the send.
UPDATE letterbox
SET closed_at = :now, refused = NULL, intent = '', outbox_id = found.id,
  secret = (SELECT CASE WHEN l.body -> '$.secret' = json(found.own_secret) THEN 'stored' ELSE 'reused' END
    FROM letters l
    WHERE l.outbox_id = found.id AND l.body -> '$.secret' IS NOT NULL)
FROM (SELECT l.value ->> 'letter' AS letter, j.value ->> 'secret' AS own_secret,
    coalesce({known_mail},
        (SELECT named.id FROM outbox named WHERE named.send_id = j.value ->> 'send_id' AND named.relay_at IS NOT NULL
          ORDER BY named.seq LIMIT 1),
        (SELECT own.id FROM json_each(:intents) s JOIN outbox own ON own.id = s.value ->> 'id'
          WHERE own.send_id = j.value ->> 'send_id' ORDER BY s.value ->> 'relay_at' IS NULL, s.key LIMIT 1)) AS id
  FROM json_each(:letters) l JOIN json_each(:intents) j ON j.key = l.value ->> 'position'
  WHERE NOT {fingerprint_conflict}) AS found
WHERE letterbox.id = found.letter AND letterbox.outbox_id IS NULL AND found.id IS NOT NULL
RETURNING id
