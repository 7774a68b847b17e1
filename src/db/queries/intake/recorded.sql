-- Reads the data for the response, at the end of the transaction that stores an app's mails. Each item `j` of the JSON
-- list :intents is one requested mail. `o` is the mail that it resulted in: a new one, or the existing one if `j` is a
-- duplicate.
SELECT
  j.key AS position, o.id, o.seq, reported.status, reported.cause AS status_cause, reported.not_before,
  -- {mail_by_key} is the id of the stored mail with the same deduplication key as `j`, or NULL.
  {mail_by_key} IS NOT NULL AS by_key,
  -- Set if the recipient's limit has stopped the mail, or the app's daily quota delays it.
  iif(o.cause IN ('recipient_limit', 'app_limit'), o.cause, NULL) AS cause,
  -- {fingerprint_conflict} is true if the key was used before for a different mail. That is reported for a submitted
  -- backlog (:replay). Any other request has already been refused for it.
  :replay IS NOT NULL AND {fingerprint_conflict} AS changed,
  -- Whether the mail's content (in `letters`) has the one-time code or link from `j`, or repeats an earlier one.
  -- `letter_secrets` lists the mails that have such a secret, under the key hashes in `secret_lookup_keys`.
  CASE
    WHEN EXISTS (
      SELECT 1
      FROM json_each(j.value, '$.secret_lookup_keys') h
      JOIN letter_secrets secret_link ON secret_link.fact = h.value AND secret_link.outbox_id = o.id
    )
      THEN (
        SELECT CASE WHEN l.body -> '$.secret' = json(j.value ->> 'secret') THEN 'stored' ELSE 'reused' END
        FROM letters l
        WHERE l.outbox_id = o.id
      )
  END AS secret
FROM json_each(:intents) j
-- {resulting_mail} is the id of the mail that was inserted for `j`, or of the mail that `j` duplicates.
JOIN outbox o ON o.id = {resulting_mail}
-- {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
ORDER BY j.key
