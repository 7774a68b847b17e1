-- The columns from which the Resend-compatible API (`/emails`) describes a mail. They come from two rows of `outbox`:
-- `o` is the mail that the app asks about, and `reported` is the one whose state it is shown.
--
-- Usually they are the same row. But if mail A fails and an operator sends B in its place, the app knows only A's id.
-- It then sees the id and times of A (`o`) with the state of B (`reported`).
o.id, reported.family, reported.template, reported.template_version, reported.revision,
-- {hidden_recipients} lists the positions of the recipients who were dropped before sending, such as blocked ones. The
-- API omits them from `to`, `cc` and `bcc`.
{hidden_recipients} AS left_out,
-- So their result does not count either.
iif(reported.delivery = 'suppressed' AND reported.left_out IS NOT NULL, (
  SELECT coalesce(delivery, unclear) AS result FROM outbox_people WHERE seq = reported.seq AND status = 'sent'
  ORDER BY instr('delivered delayed complained failed suppressed bounced', result) DESC LIMIT 1
), reported.delivery) AS delivery,
reported.status, reported.cause, o.created_at, o.not_before, reported.id AS reported_id,
-- `receipts` has the provider's events, and `news` is their type. A click says more than an opening, and min() picks it
-- because 'clicked' sorts first.
(SELECT min(r.news) FROM receipts r WHERE r.outbox_id = reported.id AND r.news IN ('clicked', 'opened')) AS engagement
