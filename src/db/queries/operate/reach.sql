-- What is known of each recipient of a mail.
SELECT o.status, o.delivery, {reach} FROM outbox o WHERE o.id = :id
