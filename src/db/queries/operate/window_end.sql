-- The lowest seq that newest_mails looks at.
SELECT min(:before, (SELECT coalesce(max(seq), 0) + 1 FROM outbox)) - :window AS seq
