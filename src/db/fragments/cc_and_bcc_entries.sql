-- Subquery: each entry of `cc` and `bcc` in the JSON content `l.body`, with the name of its `list`, and whether an
-- erasure removes it (`goes`). It does if that recipient is marked as erased, or is the person :recipient_hash.
--
-- The content has no hashes, so an entry is matched by its position, which runs through `to`, `cc` and `bcc`.
(
  SELECT list, entry, EXISTS (
    SELECT 1
    FROM outbox_recipients listed
    WHERE listed.outbox_id = l.outbox_id AND (listed.is_erased OR +listed.recipient_hash = :recipient_hash)
      AND listed.position = after_to + (SELECT sum(is_to) FROM outbox_recipients WHERE outbox_id = l.outbox_id)
  ) AS goes
  FROM (
    SELECT 'cc' AS list, cc.value AS entry, cc.key AS after_to FROM json_each(l.body, '$.cc') cc
    UNION ALL
    SELECT 'bcc', bcc.value, bcc.key + coalesce(json_array_length(l.body, '$.cc'), 0)
    FROM json_each(l.body, '$.bcc') bcc
  ) AS entries
)
