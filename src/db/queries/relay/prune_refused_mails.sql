-- Deletes the recorded recipients of mails that the API refused, once they are past the retention.
DELETE FROM outbox_refused_mails
WHERE rowid IN (
  SELECT rowid
  FROM outbox_refused_mails
  WHERE last_at <= :refused_until
  ORDER BY last_at
  LIMIT :rows_max
)
