-- A mail with its letter as it is stored.
SELECT {stored_mail}, l.body AS content FROM outbox o JOIN letters l ON l.outbox_id = o.id WHERE o.id = :id
