-- A FROM for a subquery about the mail `o`, in which `o` is that mail as each of its recipients has it.
(SELECT o.seq AS mail_seq) CROSS JOIN outbox_people o ON o.seq = mail_seq
