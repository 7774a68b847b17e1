-- The columns that the Resend-compatible API (`/emails`) shows for the mail `o`. If an operator has sent
-- another mail in its place, the app sees the id of `o` with the state of that other mail, `reported`. Otherwise
-- `reported` is `o` itself.
o.id, reported.family, reported.template, reported.template_version, reported.revision,
-- {hidden_recipients} lists the positions of the recipients to omit from `to`, `cc` and `bcc`.
{hidden_recipients} AS left_out,
reported.status, reported.cause, reported.delivery, o.created_at, o.not_before, reported.id AS reported_id,
-- min() prefers 'clicked' to 'opened'.
(SELECT min(r.news) FROM receipts r WHERE r.outbox_id = reported.id AND r.news IN ('clicked', 'opened')) AS engagement
