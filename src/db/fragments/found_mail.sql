-- The columns of the mail `o` in an operator's search results. If an operator sent another mail to the same person in
-- its place, status, cause and delivery come from that mail.
--
-- {from_reported_mail} is the FROM and WHERE that find that replacement, if there is one.
o.id, o.seq, o.family, o.created_at, o.settled_at,
o.copy_of AS resend_of,
coalesce((SELECT status {from_reported_mail}), o.status) AS status,
coalesce((SELECT cause {from_reported_mail}), o.cause) AS cause,
-- The empty string keeps a replacement without a delivery from falling back to the original's delivery.
nullif(coalesce((SELECT coalesce(delivery, '') {from_reported_mail}), o.delivery), '') AS delivery,
{reported_bounce_type} AS bounce_type
