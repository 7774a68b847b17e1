-- The columns of a mail `o` that Resend's API shows, from the mail `told` that is in its place.
o.id, told.family, told.template, told.template_version, told.revision, told.left_out,
  told.status, told.cause, told.delivery, o.created_at, o.not_before, told.id AS told_id,
  (SELECT min(r.news) FROM receipts r WHERE r.outbox_id = told.id AND r.news IN ('clicked', 'opened')) AS engagement
