-- Query: the id of the unfinished mail (`before`) into which the requested mail `j` must be merged, after its app's
-- name or settings have changed.
--
-- Example: the app `shop` submits a mail with the `id` "digest", whose hash is stored as `send_id`. While that mail
-- waits, another request with that `id` creates no second mail. Renaming the app can change the hash, so
-- `former_send_ids` lists the hashes under its earlier settings.
--
-- - {is_callers} is true if the mail `before` belongs to the calling app.
-- - `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
SELECT before.id
FROM json_each(j.value, '$.former_send_ids') h
CROSS JOIN outbox before ON before.send_id = h.value AND before.relay_at IS NOT NULL
WHERE {is_callers}
