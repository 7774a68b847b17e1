-- Lists the newest mails that pass an operator's filters. The filters have no index, so a page scans only the :window
-- sequence numbers below the cursor :before.
--
-- - {found_mail} is the columns of a search result: the ids, kind, times and state of the mail `o`.
-- - {passes_filter} applies the operator's filters (kind of mail, app, state and time) and the page cursor :before.
SELECT {found_mail}
FROM outbox o
-- On the first page :before is beyond all mails, so the scan starts at the newest.
WHERE o.seq >= min(:before, (SELECT max(seq) + 1 FROM outbox)) - :window AND {passes_filter}
ORDER BY o.seq DESC
LIMIT :rows_max
