-- The columns of a mail `o` that Resend's API shows, from the mail `told` that is in its place. As at Resend, a
-- recipient for whom it bounced is named, also if the mail server refused them at once.
o.id, told.family, told.template, told.template_version, told.revision,
  (SELECT json_group_array(j.value) FROM json_each(told.left_out) j WHERE NOT EXISTS (
    SELECT 1 FROM outbox_recipients one CROSS JOIN receipts r
      ON r.outbox_id = told.id AND r.recipient_hash = one.recipient_hash AND r.news = 'bounced' AND r.is_exact
    WHERE one.outbox_id = told.id AND one.position = j.value)) AS left_out,
  told.status, told.cause, told.delivery, o.created_at, o.not_before, told.id AS told_id,
  (SELECT min(r.news) FROM receipts r WHERE r.outbox_id = told.id AND r.news IN ('clicked', 'opened')) AS engagement
