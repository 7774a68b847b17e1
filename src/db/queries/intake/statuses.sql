-- Reads the states of :ids for an app, in order. If the app may see only its own mails, :owner is a JSON list of the
-- names under which they are recorded. Otherwise it is JSON null.
--
-- An id is that of a mail `o`, or of a row `l` that the app inserted into the table `letterbox` to request a mail. Such
-- a row later gets its mail's id (`outbox_id`) or an error code (`refused`). Its `secret` shows whether the mail has
-- the row's own one-time code or an earlier one.
--
-- {reported_mail_seq} picks the mail whose state is reported: `o`, or one that an operator sent in its place.
SELECT
  j.value AS asked, o.id, o.family, reported.status,
  coalesce(reported.cause, l.refused) AS cause,
  reported.delivery, l.secret,
  coalesce(reported.updated_at, l.closed_at, l.created_at) AS updated_at
FROM json_each(:ids) j
LEFT JOIN letterbox l ON l.id = j.value
LEFT JOIN outbox o ON o.id = coalesce(l.outbox_id, j.value)
LEFT JOIN outbox reported ON reported.seq = {reported_mail_seq}
WHERE (l.id IS NOT NULL OR o.id IS NOT NULL) AND (:owner = 'null' OR o.app IN (SELECT value FROM json_each(:owner)))
ORDER BY j.key
