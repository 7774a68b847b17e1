-- Reads the data from which Rust works out what happened to the mail :id for each of its recipients.
SELECT o.status, o.delivery, {recipient_outcomes} FROM outbox o WHERE o.id = :id
