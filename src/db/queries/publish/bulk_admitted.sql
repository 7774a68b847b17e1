-- Counts the bulk mails that are admitted and not settled, grouped by the buckets of the pace that they will use.
SELECT family, domain_hash, goes_alone, count(*) AS mails FROM outbox INDEXED BY outbox_admitted
WHERE bulk = 1 AND status IN ('enqueued', 'processing') AND family > ''
GROUP BY family, domain_hash, goes_alone
