-- Query: the id of the unfinished mail (`existing`) into which the `requested` mail must be merged, after its app's
-- name or settings have changed.
--
-- Example: the app `shop` submits a mail with the label "digest", whose hash is stored as `send_id`. While that mail
-- waits, another request with that label creates no second mail. Renaming the app can change the hash, so
-- `former_send_ids` lists the hashes under its earlier settings, and those of the label without its recipients.
--
-- - {belongs_to_caller} is true if the mail `existing` belongs to the calling app.
-- - `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
SELECT existing.id
FROM json_each(requested.value, '$.former_send_ids') former_send_id
CROSS JOIN outbox existing ON existing.send_id = former_send_id.value AND existing.relay_at IS NOT NULL
-- The first hash is in the app's present key space, which it may share with others.
WHERE (former_send_id.key = 0 OR {belongs_to_caller})
  -- Both must go to the same people. A mail's only recipient has no row in `outbox_recipients`.
  AND (
    SELECT count(DISTINCT hash) = json_array_length(requested.value, '$.people')
      AND min(hash IN (SELECT value FROM json_each(requested.value, '$.people')))
    FROM (
      SELECT existing.recipient_hash AS hash
      UNION ALL SELECT recipient_hash FROM outbox_recipients WHERE outbox_id = existing.id
    )
  )
