-- Reads the states of :ids for an app, in order. An id is that of a mail or of a letterbox row (an intent that the app
-- wrote straight into the database). Unless :owner is JSON null, only mails of an app with those names are returned.
--
-- `told` is the mail whose state is reported: `o` itself, or a mail that an operator sent in its place.
SELECT
  j.value AS asked, o.id, o.family, told.status,
  coalesce(told.cause, l.refused) AS cause,
  told.delivery, l.secret,
  coalesce(told.updated_at, l.closed_at, l.created_at) AS updated_at
FROM json_each(:ids) j
LEFT JOIN letterbox l ON l.id = j.value
LEFT JOIN outbox o ON o.id = coalesce(l.outbox_id, j.value)
LEFT JOIN outbox told ON told.seq = {reported_mail_seq}
WHERE (l.id IS NOT NULL OR o.id IS NOT NULL) AND (:owner = 'null' OR o.app IN (SELECT value FROM json_each(:owner)))
ORDER BY j.key
