-- The columns of a mail `o` that Resend's API shows, with the state of the mail `told` that is in its place.
{stored_mail}, told.status, told.cause, told.delivery, o.created_at, o.not_before,
  (SELECT min(r.news) FROM receipts r WHERE r.outbox_id = told.id AND r.news IN ('clicked', 'opened')) AS engagement
