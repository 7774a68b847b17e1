-- What the mail `o` can count for at most.
max(1, (SELECT count(*) FROM outbox_recipients WHERE outbox_id = o.id))
