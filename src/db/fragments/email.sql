-- The columns that the Resend-compatible API (`/emails`) shows for the mail `o`. Most come from `reported`, which is
-- `o` itself or the mail that an operator sent in its place.
--
-- - `receipts` holds the events that providers report, and `news` is their type, such as 'bounced'.
-- - `left_out` lists the positions of the recipients who are excluded from the mail.
o.id, reported.family, reported.template, reported.template_version, reported.revision,
-- As at Resend, a recipient who bounced is still shown, even if the mail server refused them at once.
(
  SELECT json_group_array(j.value)
  -- `j.value` is the position of an excluded recipient, and `addressee` is that recipient.
  FROM json_each(reported.left_out) j
  WHERE NOT EXISTS (
    SELECT 1
    FROM outbox_recipients addressee
    CROSS JOIN receipts r
      -- `is_exact` means that the event reliably names the affected recipient.
      ON r.outbox_id = reported.id AND r.recipient_hash = addressee.recipient_hash AND r.news = 'bounced' AND r.is_exact
    WHERE addressee.outbox_id = reported.id AND addressee.position = j.value
  )
) AS left_out,
reported.status, reported.cause, reported.delivery, o.created_at, o.not_before, reported.id AS told_id,
-- min() prefers 'clicked' to 'opened'.
(SELECT min(r.news) FROM receipts r WHERE r.outbox_id = reported.id AND r.news IN ('clicked', 'opened')) AS engagement
