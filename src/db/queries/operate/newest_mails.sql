-- Lists the newest mails that pass an operator's filters. The filters have no index, so a page scans only the :window
-- sequence numbers below the cursor :before.
SELECT {found_mail}
FROM outbox o
WHERE o.seq >= min(:before, (SELECT max(seq) + 1 FROM outbox)) - :window AND {passes_filter}
ORDER BY o.seq DESC
LIMIT :rows_max
