-- The lowest seq that newest_mails has covered. The numbers of deleted mails right before its window are passed over.
SELECT coalesce(max(seq), 0) + 1 AS seq FROM outbox
WHERE seq < min(:before, (SELECT max(seq) + 1 FROM outbox)) - :window
