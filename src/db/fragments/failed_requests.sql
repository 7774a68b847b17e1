-- Query: the newest mails that Sealpost has refused, if they count as failures. :ended_after is as in failed_mails.sql.
SELECT *
FROM (
  SELECT * FROM outbox_refused_mails WHERE last_at > coalesce(:ended_after, {news_after})
  ORDER BY last_at DESC LIMIT 200
)
WHERE is_failure
