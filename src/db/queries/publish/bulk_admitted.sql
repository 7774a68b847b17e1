-- Counts the bulk mails that are queued or being sent, grouped by the rate limits that they will use. The relay needs
-- this to decide how many more to queue. `goes_alone` marks mails that cannot share a batch call.
--
-- `> ''` matches every value, and makes SQLite search an index instead of scanning.
SELECT family, domain_hash, goes_alone, count(*) AS mails
FROM outbox INDEXED BY outbox_admitted
WHERE bulk = 1 AND status IN ('enqueued', 'processing') AND family > ''
GROUP BY family, domain_hash, goes_alone
