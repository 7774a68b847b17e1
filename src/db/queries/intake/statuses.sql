-- The states of these mails, in the order asked. An id may be a mail's or that of a letter in the letterbox. Unless
-- :families is empty, a mail's own id finds it only in those families, or if :app recorded it.
SELECT j.value AS asked, o.id, o.family, o.status, coalesce(o.cause, l.refused) AS cause, o.delivery, l.secret,
  coalesce(o.updated_at, l.closed_at, l.created_at) AS updated_at
FROM json_each(:ids) j LEFT JOIN letterbox l ON l.id = j.value
  LEFT JOIN outbox o ON o.id = coalesce(l.outbox_id, j.value)
WHERE (l.id IS NOT NULL OR o.id IS NOT NULL) AND (:owner IS NULL OR o.app = :owner)
  AND (:families = '[]' OR l.id IS NOT NULL OR o.app = :app OR o.family IN (SELECT value FROM json_each(:families)))
ORDER BY j.key
