-- Reads the states of :ids for an app, in order.
--
-- An id is normally that of a mail `o`. But an app can also request a mail by inserting a row `l` into the table
-- `letterbox`, and query that row's id. The row later gets its mail's id (`outbox_id`) or an error code (`refused`).
SELECT
  j.value AS asked, o.id, o.family, reported.status,
  coalesce(reported.cause, l.refused) AS cause,
  -- `l.secret` is only a label: whether the mail has the row's own one-time code or an earlier one.
  reported.delivery, l.secret,
  coalesce(reported.updated_at, l.closed_at, l.created_at) AS updated_at
FROM json_each(:ids) j
LEFT JOIN letterbox l ON l.id = j.value
LEFT JOIN outbox o ON o.id = coalesce(l.outbox_id, j.value)
-- `reported` is `o` itself, or a mail that an operator sent in its place.
LEFT JOIN outbox reported ON reported.seq = {reported_mail_seq}
-- If the app may see only its own mails, :isolated_caller is a JSON list of its names. Otherwise it is JSON null.
WHERE (l.id IS NOT NULL OR o.id IS NOT NULL)
  AND (:isolated_caller = 'null' OR o.app IN (SELECT value FROM json_each(:isolated_caller)))
ORDER BY j.key
