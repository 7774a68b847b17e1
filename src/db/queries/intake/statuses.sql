-- Tells an app what has become of the mails :ids, in that order. Unknown ids are left out.
--
-- An id is normally that of a mail `o`. But an app can also request a mail by inserting a row `l` into the table
-- `letterbox`, and query that row's id. The row later gets its mail's id (`outbox_id`) or an error code (`refused`).
SELECT
  j.value AS asked, o.id, o.family, reported.status,
  coalesce(reported.cause, l.refused) AS cause,
  -- `l.secret` holds no secret. It is 'stored' if the mail carries the one-time code that came with the row, and
  -- 'reused' if the row repeated or corrected a request and the mail kept the earlier code.
  reported.delivery, l.secret, {furthest_results} AS recipients,
  coalesce(reported.updated_at, l.closed_at, l.created_at) AS updated_at
FROM json_each(:ids) j
LEFT JOIN letterbox l ON l.id = j.value
LEFT JOIN outbox o ON o.id = coalesce(l.outbox_id, j.value)
-- `reported` is normally `o` itself. But if `o` failed and an operator sent a replacement successfully, the app should
-- see "sent", so {reported_mail_seq} picks the one that got furthest.
LEFT JOIN outbox reported ON reported.seq = {reported_mail_seq}
-- :isolated_caller is JSON null if the app may see all mails. If it may see only its own, it is a JSON list of the
-- names under which those are stored. A letterbox row without a mail is then left out.
WHERE (l.id IS NOT NULL OR o.id IS NOT NULL)
  AND (:isolated_caller = 'null' OR o.app IN (SELECT value FROM json_each(:isolated_caller)))
ORDER BY j.key
