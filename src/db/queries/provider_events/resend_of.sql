-- The mail that was made to be sent again in its place.
SELECT id, seq, status, publish_count FROM outbox WHERE resend_of = :id
