-- Deletes the deduplication keys of the mails that are being deleted (`chosen`).
DELETE FROM intent_keys
WHERE outbox_id IN (SELECT value FROM json_each((SELECT chosen FROM outbox_deletion WHERE id = 1)))
  -- Without an index, all keys are read. If no mail is chosen, this bound is NULL and none is.
  AND key >= (SELECT '' FROM outbox_deletion WHERE id = 1 AND chosen <> '[]')
