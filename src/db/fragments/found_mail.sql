-- The columns of a mail `o` that a search shows.
o.id, o.seq, o.family, o.created_at, o.settled_at, coalesce(o.resend_of, o.copy_of) AS resend_of,
  coalesce((SELECT status {state_for_recipient}), o.status) AS status,
  coalesce((SELECT cause {state_for_recipient}), o.cause) AS cause,
  nullif(coalesce((SELECT coalesce(delivery, '') {state_for_recipient}), o.delivery), '') AS delivery
