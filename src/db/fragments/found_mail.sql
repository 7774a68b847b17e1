-- The columns of the mail `o` in an operator's search results. If an operator sent another mail to the same person in
-- its place, status, cause and delivery come from that mail.
--
-- {state_for_recipient} is the FROM and WHERE that find that replacement, if there is one.
o.id, o.seq, o.family, o.created_at, o.settled_at,
coalesce(o.resend_of, o.copy_of) AS resend_of,
coalesce((SELECT status {state_for_recipient}), o.status) AS status,
coalesce((SELECT cause {state_for_recipient}), o.cause) AS cause,
-- The empty string keeps a replacement without a delivery from falling back to the original's delivery.
nullif(coalesce((SELECT coalesce(delivery, '') {state_for_recipient}), o.delivery), '') AS delivery
