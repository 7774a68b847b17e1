-- Predicts, without writing anything, what would happen if an app submitted a backlog of mails (a replay). It returns
-- one row for each `requested` mail in the JSON list :intents. `o` is the stored mail that `requested` duplicates, and
-- is NULL if `requested` is new.
--
-- An app has two ways to avoid duplicates: a deduplication key such as "order-7", and a label such as "digest", which
-- merges requests for as long as the first one's mail is unfinished. Both are stored as hashes that depend on the app's
-- settings, so a mail from before a change of settings has to be searched under its old hash.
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
    -- The first match wins. These two search by key: under the app's own hashes, and then under those from when it
    -- still shared its keys with other apps.
    {mail_by_key}, {mail_by_shared_key},
    -- This searches by label (`send_id`).
    {mail_by_send_id},
    -- This searches by the hash that the label had before the app's name or settings changed.
    ({mail_by_former_send_id})
  )
ORDER BY requested.key
