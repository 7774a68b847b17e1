-- Query: the newest mails that Sealpost has refused with one of :refusal_codes. :ended_after is as in failed_mails.sql.
SELECT *
FROM (
  SELECT * FROM outbox_refused_mails WHERE last_at > coalesce(:ended_after, {news_after})
  ORDER BY last_at DESC LIMIT 200
)
WHERE code IN (SELECT value FROM json_each(:refusal_codes))
