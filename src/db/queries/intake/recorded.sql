-- Reads the new or existing mail of each intent at the end of the recording transaction, for the response. Each item
-- `j` of :intents is an app's request for one mail.
--
-- - `letters` holds each mail's content.
-- - `letter_secrets` links a fact (a key without its revision) to the mails that carry its one-time codes or links.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `send_id` is the hash of an intent's `id`, a collapse key: intents that share it result in one waiting mail.
SELECT
  j.key AS position, o.id, o.seq, mail.status, mail.cause AS status_cause, mail.not_before,
  {known_mail} IS NOT NULL AS by_key,
  iif(o.cause IN ('recipient_limit', 'app_limit'), o.cause, NULL) AS cause,
  -- Only a replay reports a key reused with different content.
  :replay IS NOT NULL AND {fingerprint_conflict} AS changed,
  -- Whether the mail carries this intent's own secret, or that of an earlier intent.
  CASE
    WHEN EXISTS (
      SELECT 1
      FROM json_each(j.value, '$.facts') h
      JOIN letter_secrets kept ON kept.fact = h.value AND kept.outbox_id = o.id
    )
      THEN (
        SELECT CASE WHEN l.body -> '$.secret' = json(j.value ->> 'secret') THEN 'stored' ELSE 'reused' END
        FROM letters l
        WHERE l.outbox_id = o.id
      )
  END AS secret
FROM json_each(:intents) j
-- The mail is found by key, or else by collapse key: first among unfinished mails, then among those of this request.
JOIN outbox o
  ON o.id = coalesce(
    {known_mail},
    (
      SELECT named.id
      FROM outbox named
      WHERE named.send_id = j.value ->> 'send_id' AND named.relay_at IS NOT NULL
      ORDER BY named.seq
      LIMIT 1
    ),
    (
      SELECT own.id
      FROM json_each(:intents) s
      JOIN outbox own ON own.id = s.value ->> 'id'
      WHERE own.send_id = j.value ->> 'send_id'
      ORDER BY s.value ->> 'relay_at' IS NULL, s.key
      LIMIT 1
    )
  )
-- The state comes from `o`, or from a mail that an operator sent in its place.
CROSS JOIN outbox mail ON mail.seq = {reported_mail_seq}
ORDER BY j.key
