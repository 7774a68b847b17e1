-- Lists a page of the undecided applications that people have submitted to join a programme, the newest first. :before
-- is the page cursor.
--
-- {applications_with_state} selects the applications `a`. Its columns about the decision and its mail are NULL here.
{applications_with_state}
WHERE a.decision IS NULL AND a.seq < :before
ORDER BY a.seq DESC
LIMIT :rows_max
