-- Closes the letterbox rows that have just been recorded as mails: links each to its mail, and empties it. The
-- letterbox is a table into which apps write intents (requests for a mail) in their own transactions. :letters pairs
-- each row's id (`letter`) with its position in :intents.
--
-- - `letters` holds each mail's content.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `send_id` is the hash of an intent's `id`, a collapse key: intents that share it result in one waiting mail.
UPDATE letterbox
SET
  closed_at = :now, refused = NULL, intent = '', outbox_id = found.id,
  -- Whether the mail carries the row's own one-time code or link, or that of an earlier intent.
  secret = (
    SELECT CASE WHEN l.body -> '$.secret' = json(found.own_secret) THEN 'stored' ELSE 'reused' END
    FROM letters l
    WHERE l.outbox_id = found.id AND l.body -> '$.secret' IS NOT NULL
  )
FROM (
  SELECT
    l.value ->> 'letter' AS letter, j.value ->> 'secret' AS own_secret,
    -- As in intake/recorded.sql, the mail is found by key, or else by collapse key.
    coalesce(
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
    ) AS id
  FROM json_each(:letters) l
  JOIN json_each(:intents) j ON j.key = l.value ->> 'position'
  WHERE NOT {fingerprint_conflict}
) AS found
WHERE letterbox.id = found.letter AND letterbox.outbox_id IS NULL AND found.id IS NOT NULL
RETURNING id
