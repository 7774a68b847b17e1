-- The columns of a mail `o` that a search shows.
o.id, o.seq, o.family, o.status, o.cause, o.delivery, o.created_at, o.settled_at,
  coalesce(o.resend_of, o.copy_of) AS resend_of
