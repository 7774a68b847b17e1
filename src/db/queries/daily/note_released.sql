-- Reserves daily quota for the mails that release.sql has just made due again, after they had waited for their app's
-- quota. A mail is charged only when it is sent, so without this row the next run would give the same quota to other
-- mails. `day` and `used` have no meaning in such a row, and are 0.
--
-- {quota_of_mail} is the index in :limits of the quota that applies to `o`, or NULL if none does.
INSERT OR IGNORE INTO outbox_daily_counts (kind, day, name, used)
SELECT 'released', 0, o.id, 0
FROM outbox o INDEXED BY outbox_tries
WHERE o.status = 'retry' AND o.next_attempt_at = :now AND o.cause = 'released' AND {quota_of_mail} IS NOT NULL
