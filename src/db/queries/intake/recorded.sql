-- The mail of each intent: found by key, or else by the name of the send among open mails and those of this request.
SELECT j.key AS position, o.id, o.seq, mail.status, mail.cause AS status_cause, mail.not_before,
  {known_mail} IS NOT NULL AS by_key, iif(o.cause IN ('recipient_limit', 'app_limit'), o.cause, NULL) AS cause,
  :replay IS NOT NULL AND {fingerprint_conflict} AS changed,
  CASE
    WHEN EXISTS (SELECT 1 FROM json_each(j.value, '$.facts') h JOIN letter_secrets kept ON kept.fact = h.value
      AND kept.outbox_id = o.id) THEN (
      SELECT CASE WHEN l.body -> '$.secret' = json(j.value ->> 'secret') THEN 'stored' ELSE 'reused' END
      FROM letters l WHERE l.outbox_id = o.id) END AS secret
FROM json_each(:intents) j
  JOIN outbox o ON o.id = coalesce({known_mail},
      (SELECT named.id FROM outbox named WHERE named.send_id = j.value ->> 'send_id' AND named.relay_at IS NOT NULL
        ORDER BY named.seq LIMIT 1),
      (SELECT own.id FROM json_each(:intents) s JOIN outbox own ON own.id = s.value ->> 'id'
        WHERE own.send_id = j.value ->> 'send_id' ORDER BY s.value ->> 'relay_at' IS NULL, s.key LIMIT 1))
  CROSS JOIN outbox mail ON mail.seq = {in_its_place}
ORDER BY j.key
