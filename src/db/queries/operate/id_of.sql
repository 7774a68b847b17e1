-- Returns the id of the mail with the sequence number :seq.
SELECT id FROM outbox WHERE seq = :seq
