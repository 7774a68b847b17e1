-- Lets a mail test the pause of :scope, because a health check has not met its fault. The check is out of date if a
-- mail has failed since the time :mail_failed_at, which the Worker read before it.
UPDATE pauses
SET mail_probes_at = :now
WHERE scope = :scope AND coalesce(mail_failed_at, created_at) = :mail_failed_at
