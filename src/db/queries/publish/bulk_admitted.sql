-- How many bulk mails were admitted and are not settled, by what they take from which bucket of the pace.
SELECT family, domain_hash, goes_alone, count(*) AS mails FROM outbox INDEXED BY outbox_admitted
WHERE bulk = 1 AND status IN ('enqueued', 'processing') AND family > ''
GROUP BY family, domain_hash, goes_alone
