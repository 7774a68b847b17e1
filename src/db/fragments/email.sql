-- The columns of a mail `o` that Resend's API shows.
{stored_mail}, o.status, o.cause, o.delivery, o.created_at, o.not_before,
  (SELECT min(r.news) FROM receipts r WHERE r.outbox_id = o.id AND r.news IN ('clicked', 'opened')) AS engagement
