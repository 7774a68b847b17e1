-- The letter of a mail that is a dead letter.
SELECT l.body FROM outbox o JOIN letters l ON l.outbox_id = o.id WHERE o.id = :id AND o.status = 'dead_letter'
