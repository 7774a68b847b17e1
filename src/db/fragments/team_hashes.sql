-- Query: the hashed addresses at which the site's team may have been notified of a web form that a person
-- (:recipient_hash) submitted. The first is the team's current address.
SELECT :team_hash
UNION
-- A demo request records two mails in a row: a confirmation to the person, and then a notification to the team. So the
-- mail with the next row number (`seq`) has the team's address at that time.
SELECT team.recipient_hash
FROM outbox confirmation
CROSS JOIN outbox team ON team.seq = confirmation.seq + 1
WHERE confirmation.recipient_hash = :recipient_hash AND team.family = 'demo_request_team'
