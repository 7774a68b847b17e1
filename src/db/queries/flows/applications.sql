-- Lists a page of the applications that people have submitted to join a programme, the newest first. Each has the state
-- of the mail that announces its latest decision. :before is the page cursor.
--
-- {applications_with_state} selects the applications `a`, each with the state of that mail.
{applications_with_state}
WHERE a.seq < :before
ORDER BY a.seq DESC
LIMIT :rows_max
