-- Predicts, without writing anything, what would happen if an app submitted a backlog of mails (a replay). Each item
-- `j` of the JSON list :intents is one requested mail. `o` is the stored mail that it duplicates, and is NULL if `j` is
-- new.
SELECT
  j.key AS position, o.id,
  -- {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
  (SELECT status FROM outbox WHERE seq = {reported_mail_seq}) AS status,
  -- {fingerprint_conflict} is true if `j` reuses a deduplication key for a different mail.
  -- {suppression_stops_intent} is true if all `to` addresses of `j` are blocked.
  {fingerprint_conflict} AS changed, {suppression_stops_intent} AS suppressed
FROM json_each(:intents) j
LEFT JOIN outbox o
  ON o.id = coalesce(
    -- {mail_by_key} is the id of the stored mail with the same deduplication key as `j`, or NULL.
    -- {mail_by_shared_key} finds the mail for `j` by the hash that its key had while the app shared keys with other
    -- apps.
    {mail_by_key}, {mail_by_shared_key},
    -- {mail_by_send_id} is the oldest unfinished mail with the same `send_id` as `j`, a label that merges requests.
    {mail_by_send_id},
    -- {mail_by_former_send_id} finds the app's unfinished mail whose `send_id` is an earlier hash of the label of `j`.
    ({mail_by_former_send_id})
  )
ORDER BY j.key
