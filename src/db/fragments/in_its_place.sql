-- The `seq` of the mail whose state the id of the mail `o` has: its own, or that of one which was sent in its place.
iif(o.first_id IS NOT o.id, o.seq,
    (SELECT w.seq FROM outbox_weights w WHERE w.first_id = o.id ORDER BY w.weight DESC LIMIT 1))
