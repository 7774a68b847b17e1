-- Reserves daily quota for the mails that release.sql has just made due again, after they had waited for their app's
-- quota. A mail is charged only when it is sent, so until then release.sql subtracts the cost of each mail that has
-- such a row from the free quota. `day` and `used` have no meaning here.
--
-- {quota_of_mail} is the index in :limits of the quota that applies to `o`, or NULL if none does.
INSERT OR IGNORE INTO outbox_daily_counts (kind, day, name, used)
SELECT 'released', 0 AS day, o.id, 0 AS used
FROM outbox o INDEXED BY outbox_tries
WHERE o.status = 'retry' AND o.next_attempt_at = :now AND o.cause = 'released' AND {quota_of_mail} IS NOT NULL
