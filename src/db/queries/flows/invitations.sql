-- Lists a page of a programme's invitations with the states of their mails, the newest first.
--
-- {invitations_with_state} selects the invitations `i`, each with the state of its mail `o`.
{invitations_with_state}
WHERE i.programme_id = :programme_id AND i.seq < :before
ORDER BY i.seq DESC
LIMIT :rows_max
