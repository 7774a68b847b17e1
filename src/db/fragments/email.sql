-- The columns that the Resend-compatible API (`/emails`) shows for the mail `o`. If an operator has sent
-- another mail in its place, the app sees the id of `o` with the state of that other mail, `reported`. Otherwise
-- `reported` is `o` itself.
o.id, reported.family, reported.template, reported.template_version, reported.revision,
-- The recipients to hide: those who were excluded from the mail (`left_out` lists their positions). As at Resend, one
-- who bounced is still shown, even if the mail server refused them at once.
(
  SELECT json_group_array(j.value)
  -- `j.value` is the position of an excluded recipient, and `addressee` is that recipient.
  FROM json_each(reported.left_out) j
  WHERE NOT EXISTS (
    SELECT 1
    FROM outbox_recipients addressee
    CROSS JOIN receipts r
      -- `r` is the provider's report of a bounce, and reliably names the affected recipient (`is_exact`).
      ON r.outbox_id = reported.id AND r.recipient_hash = addressee.recipient_hash AND r.news = 'bounced' AND r.is_exact
    WHERE addressee.outbox_id = reported.id AND addressee.position = j.value
  )
) AS left_out,
reported.status, reported.cause, reported.delivery, o.created_at, o.not_before, reported.id AS reported_id,
-- min() prefers 'clicked' to 'opened'.
(SELECT min(r.news) FROM receipts r WHERE r.outbox_id = reported.id AND r.news IN ('clicked', 'opened')) AS engagement
