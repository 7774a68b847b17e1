-- Predicts, without writing anything, what would happen if an app submitted a backlog of mails (a replay). Each item
-- `requested` of the JSON list :intents is one requested mail. `o` is the stored mail that it duplicates, and is NULL
-- if `requested` is new.
SELECT
  requested.key AS position, o.id,
  -- {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
  (SELECT status FROM outbox WHERE seq = {reported_mail_seq}) AS status,
  -- {fingerprint_conflict} is true if `requested` reuses a deduplication key for a different mail.
  -- {suppression_stops_intent} is true if all `to` addresses of `requested` are blocked.
  {fingerprint_conflict} AS changed, {suppression_stops_intent} AS suppressed
FROM json_each(:intents) requested
LEFT JOIN outbox o
  ON o.id = coalesce(
    -- The first match wins. First, by deduplication key: its current hashes, then those from when the app shared its
    -- keys with other apps.
    {mail_by_key}, {mail_by_shared_key},
    -- Then an unfinished mail with the same `send_id`, a label such as "digest" that merges requests.
    {mail_by_send_id},
    -- Finally the same, by the hash that the label had before the app's name or settings changed.
    ({mail_by_former_send_id})
  )
ORDER BY requested.key
