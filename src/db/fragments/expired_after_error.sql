-- The mails that have reached their deadline since :told_since, after a try that failed.
SELECT 1 FROM unreached_mails
  WHERE status = 'expired' AND settled_at > :told_since
    AND EXISTS (SELECT 1 FROM attempts a WHERE a.outbox_id = unreached_mails.id AND a.error <> 'window_missed')
