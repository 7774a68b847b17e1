-- Expression: the hash whose block has kept the mail from the person `o`. For somebody in `cc` or `bcc` of a mail that
-- went to nobody, that is the first recipient's.
iif(o.cause = 'recipient_left_out', (SELECT recipient_hash FROM outbox WHERE seq = o.seq), o.recipient_hash)
