-- Condition: an operator made the mail `again` to take the place of `mail`, which was unknown or a dead letter.
(again.resend_of = mail.id OR (again.copy_of = mail.id
    AND EXISTS (SELECT 1 FROM outbox dead WHERE dead.id = mail.id AND dead.cause = 'replaced_by_copy')))
