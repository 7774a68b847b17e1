-- The `seq` of the mail whose state the id of the mail `o` has: its own, or that of one which was sent in its place.
iif(o.first_id IS NULL, o.seq,
    (SELECT again.seq FROM outbox_weights again WHERE {belongs_to_id} ORDER BY again.weight DESC LIMIT 1))
