-- Expression: a JSON list of the positions of the recipients whom the Resend-compatible API does not show for the mail
-- `reported`: those who were left out. Somebody whom the mail server refused is shown, as at Resend.
(SELECT json_group_array(position) FROM outbox_people WHERE seq = reported.seq AND is_left_out AND delivery IS NULL)
