-- Expression: the address that the mail `o` names as its sender. It is empty if the mail has its family's sender, and
-- NULL if its content is gone.
(
  SELECT coalesce(iif(json_valid(body), body ->> '$.content.from.email', NULL), '')
  FROM letters
  WHERE outbox_id = o.id
)
