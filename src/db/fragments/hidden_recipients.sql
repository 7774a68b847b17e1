-- Expression: a JSON list of the positions of the recipients whom the Resend-compatible API does not show for the mail
-- `reported`. `left_out` lists everybody to whom the mail did not go, and there are two sorts:
--
-- - Ann was omitted before sending, for example because she is blocked. She is hidden.
-- - Bob was refused by the mail server, which is stored as a bounce in `receipts`. As at Resend, he is shown.
(
  SELECT json_group_array(omitted.value)
  FROM json_each(reported.left_out) omitted
  WHERE NOT EXISTS (
    SELECT 1
    FROM outbox_recipients addressee
    CROSS JOIN receipts bounce ON bounce.outbox_id = reported.id AND bounce.recipient_hash = addressee.recipient_hash
      -- `news` is the event's type, and `is_exact` means that it reliably names the affected recipient.
      AND bounce.news = 'bounced' AND bounce.is_exact
    WHERE addressee.outbox_id = reported.id AND addressee.position = omitted.value
  )
)
