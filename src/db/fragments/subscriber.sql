-- Subquery: the recipient and the family that are given, or else those of the mail :id, which may be deleted.
(SELECT :recipient_hash AS recipient_hash, :family AS family WHERE :family IS NOT NULL
  UNION ALL SELECT recipient_hash, family FROM outbox WHERE id = :id
  UNION ALL SELECT recipient_hash, family FROM outbox_links WHERE outbox_id = :id
  LIMIT 1)
