-- Expression: a JSON list of the distinct hashes of the `to` recipients of the mail `o`. Only they count for
-- `max_per_recipient`, because an address in `cc` or `bcc`, such as an archive, is meant to get many mails.
(
  SELECT json_group_array(hash)
  FROM (
    -- The first recipient is stored on the mail itself. Only a mail with several has rows in `outbox_recipients`.
    SELECT o.recipient_hash AS hash
    UNION
    SELECT r.recipient_hash
    FROM outbox_recipients r
    WHERE r.outbox_id = o.id AND r.is_to
  )
)
