-- `sealpost forget` erases one person's data, and must also find their address outside their own mails. This statement
-- reads the next page of texts that may contain it. SQL cannot recognise every spelling of an address, so it only rules
-- texts out, and Rust does the exact matching.
WITH texts (kind, id, edits, body, content_bytes) AS (
  -- Unreadable input that waits in the quarantine (`parking`).
  SELECT 'parked', hash, 0, body, NULL
  FROM parking
  WHERE state = 'parked' AND body <> ''
  UNION ALL
  -- Apps can submit a mail by inserting its JSON (`intent`) into the table `letterbox`. These are the refused rows.
  -- `edits` counts how often the app has rewritten a row, so that one that changes after this read is not erased.
  SELECT 'refused', b.id, b.edits, b.intent, NULL
  FROM parking p
  CROSS JOIN letterbox b ON b.id = p.origin
  WHERE p.state = 'parked' AND p.source = 'letterbox' AND b.refused IS NOT NULL
  UNION ALL
  -- The rows of `letterbox` that have not been processed yet.
  SELECT 'waiting', id, edits, intent, NULL
  FROM letterbox
  -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
  WHERE closed_at IS NULL AND seq > 0
  UNION ALL
  -- The content (`letters`) of notifications to the site's team about a submitted form, which name its sender.
  -- {content_size} is its uncompressed size in bytes. Only a mail's content can be compressed.
  SELECT 'team', o.id, 0, body, {content_size}
  FROM outbox o
  CROSS JOIN letters l ON l.outbox_id = o.id
  -- {team_hashes} selects the hashes of the team's current and former addresses.
  WHERE o.recipient_hash IN ({team_hashes})
),
sized AS (
  SELECT kind, id, edits, body AS text, coalesce(content_bytes, length(CAST(body AS BLOB))) AS bytes
  FROM texts
),
candidates AS (
  SELECT *, sum(bytes) OVER (ORDER BY kind, id) - bytes AS bytes_before
  FROM sized
  WHERE (kind, id) > (:after_kind, :after_id)
    AND (
      -- The text has a piece from each side of the address's @.
      (instr(lower(text), :local_word) AND instr(lower(text), :domain_label))
      -- It has a letter or digit written as a JSON escape, such as \u0061 for "a", which may hide those pieces.
      OR lower(text) GLOB '*\u00[3-7][0-9a]*'
      OR lower(text) GLOB '*\u00[46][b-f]*'
      -- It has a full-width letter or digit, escaped or not.
      OR lower(text) GLOB '*\uff[1-5]*'
      OR text GLOB '*[０-９Ａ-Ｚａ-ｚ]*'
      -- It is stored compressed, in fewer bytes than its real size, so the tests above cannot rule it out.
      OR length(CAST(text AS BLOB)) < bytes
    )
)
SELECT
  kind, id, edits, bytes,
  -- The person's entry in a mail's `cc` or `bcc` is no mention, because it is taken out.
  iif(kind = 'team', (SELECT {content_without_person} FROM letters l WHERE l.outbox_id = candidates.id), text) AS text
FROM candidates
-- The text that crosses the limit is included, so that even one larger than a whole page is read.
WHERE bytes_before < :bytes_max
ORDER BY kind, id
