-- Predicts what recording :intents would do, for the dry run of a replay. A replay submits a backlog of intents
-- (requests for a mail) under one name, its `batch`. `o` is the existing mail that an intent repeats, by key or else by
-- collapse key. `changed` means that it reuses a key with different content.
--
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `send_id` is the hash of an intent's `id`, a collapse key: intents that share it result in one waiting mail.
SELECT
  j.key AS position, o.id,
  (SELECT status FROM outbox WHERE seq = {reported_mail_seq}) AS status,
  {fingerprint_conflict} AS changed, {suppression_stops_intent} AS suppressed
FROM json_each(:intents) j
LEFT JOIN outbox o
  ON o.id = coalesce(
    {known_mail}, {shared_mail},
    (
      SELECT named.id
      FROM outbox named
      WHERE named.send_id = j.value ->> 'send_id' AND named.relay_at IS NOT NULL
      ORDER BY named.seq
      LIMIT 1
    ),
    ({mail_by_former_send_id})
  )
ORDER BY j.key
