-- Returns a row if the day from :day to :end still has to be reconciled. A day before the first mail does not. The
-- daily reconciliation checks that no recorded mail is missing, and that sent mails have provider events.
--
-- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
SELECT {stored_mail_count} AS rows_to_read
FROM (SELECT created_at FROM outbox WHERE seq > 0 ORDER BY seq LIMIT 1) AS first_mail
WHERE created_at < :end AND NOT EXISTS (SELECT 1 FROM reconciliations WHERE day >= :day)
