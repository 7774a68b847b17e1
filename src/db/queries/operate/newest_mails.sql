-- The newest mails that pass the filters, among the :window before the cursor.
SELECT {found_mail}
FROM outbox o
WHERE o.seq >= min(:before, (SELECT max(seq) + 1 FROM outbox)) - :window AND {passes_filter}
ORDER BY o.seq DESC
LIMIT :rows_max
