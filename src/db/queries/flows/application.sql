-- Reads one application that a person has submitted through a form to join a programme, with the state of the mail
-- that notifies them of the latest decision.
--
-- {applications_with_state} selects the applications `a`, each with the state of that mail.
{applications_with_state}
WHERE a.id = :id
