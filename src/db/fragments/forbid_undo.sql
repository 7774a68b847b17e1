-- Keeps operators from retrying mails that did not arrive, and that their app has tried to change. The including
-- statement lists them in the table `changed`. The mails that were sent in their place are marked too.
UPDATE outbox
SET called_off_at = :now
WHERE (+status IN ('failed', 'suppressed') OR +cause = 'purged' OR +delivery IN ('suppressed', 'bounced'))
  AND id IN (
    SELECT coalesce(related.id, changed.id) FROM changed LEFT JOIN outbox related ON related.first_id = changed.id
  )
