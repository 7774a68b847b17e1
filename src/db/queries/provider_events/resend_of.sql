-- Reads the mail with which an operator has sent the `unknown` mail :id again.
SELECT id, seq, status, publish_count FROM outbox WHERE resend_of = :id
