-- Reads one invitation, for the page behind its link. Unless :isolated_caller is JSON null, it must come from an app
-- with one of those names.
--
-- {invitations_with_state} selects the invitations `i`, each with the state of its mail `o`.
{invitations_with_state}
WHERE i.id = :id AND (:isolated_caller = 'null' OR o.app IN (SELECT value FROM json_each(:isolated_caller)))
