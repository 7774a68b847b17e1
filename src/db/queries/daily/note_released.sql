-- Reserves part of an app's daily quota for each mail that has just been released.
--
-- A mail over its app's quota waits. Every minute, release.sql releases as many mails as fit the free quota: it makes
-- them due :now, with the cause 'released'. But a mail is charged only when it is sent, so without a reservation the
-- next run would hand out the same free quota again.
--
-- A reservation is a row of the kind 'released' whose `name` is the mail's id. Its size is read from the mail. `day`
-- and `used` serve the table's other kinds of row, and are 0 here.
--
-- {quota_of_mail} is NULL if the app of the mail `o` no longer has a quota, so that there is nothing to reserve.
INSERT OR IGNORE INTO outbox_daily_counts (kind, day, name, used)
SELECT 'released', 0 AS day, o.id, 0 AS used
FROM outbox o INDEXED BY outbox_tries
WHERE o.status = 'retry' AND o.next_attempt_at = :now AND o.cause = 'released' AND {quota_of_mail} IS NOT NULL
