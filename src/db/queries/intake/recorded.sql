-- Reads the data for the response, at the end of the transaction that stores an app's mails. Each item `requested` of
-- the JSON list :intents is one requested mail. `o` is the mail that it resulted in: a new one, or the existing one if
-- `requested` is a duplicate.
SELECT
  requested.key AS position, o.id, o.seq, reported.status, reported.cause AS status_cause, reported.not_before,
  -- {mail_by_key} is the id of the stored mail with the same deduplication key as `requested`, or NULL.
  {mail_by_key} IS NOT NULL AS found_by_key,
  -- Set if the recipient's limit has stopped the mail, or the app's daily quota delays it.
  iif(o.cause IN ('recipient_limit', 'app_limit'), o.cause, NULL) AS limit_cause,
  -- {fingerprint_conflict} is true if the key was used before for a different mail. That is reported for a submitted
  -- backlog (:replay). Any other request has already been refused for it.
  :replay IS NOT NULL AND {fingerprint_conflict} AS changed,
  -- Whether the mail has this request's one-time code or link ('stored'), an earlier one ('reused'), or none.
  {secret_origin} AS secret
FROM json_each(:intents) requested
-- {resulting_mail} is the id of the mail that was inserted for `requested`, or of the mail that `requested` duplicates.
JOIN outbox o ON o.id = {resulting_mail}
-- {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
ORDER BY requested.key
