-- Subquery: the ids of the mails that are to this person, or that tell the team about them (:team_mails).
(SELECT id FROM {mails_to_recipient} UNION SELECT value FROM json_each(:team_mails))
