-- Expression: the address hash of the original's recipient whom the mail `copy` is meant for, if it is a copy to one
-- address, which may be a corrected one. Otherwise it is NULL.
(
  SELECT original.recipient_hash
  FROM outbox original
  WHERE original.id = copy.copy_of AND NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = original.id)
)
