-- Reads the next page of texts that may mention a person, up to :bytes_max. This is a step of `forget`, which erases
-- one person's data. Rust does the exact matching; this only drops texts that cannot contain the address.
--
-- - `letters` holds each mail's content.
-- - `parking` is the quarantine for unreadable input, and 'parked' marks an open entry.
-- - `seq > 0` is always true, and makes SQLite search an index instead of scanning.
WITH texts (kind, id, edits, body) AS (
  SELECT 'parked', hash, 0, body
  FROM parking
  WHERE state = 'parked' AND body <> ''
  UNION ALL
  -- Letterbox rows (intents that an app wrote into the database), refused or waiting.
  SELECT 'refused', b.id, b.edits, b.intent
  FROM parking p
  CROSS JOIN letterbox b ON b.id = p.origin
  WHERE p.state = 'parked' AND p.source = 'letterbox' AND b.refused IS NOT NULL
  UNION ALL
  SELECT 'waiting', id, edits, intent
  FROM letterbox
  WHERE closed_at IS NULL AND seq > 0
  UNION ALL
  -- Mails to the team, which name the sender of a form. The team's mail about a demo request is recorded right after
  -- the person's own, which gives the team's address at that time.
  SELECT 'team', o.id, 0, body
  FROM outbox o
  CROSS JOIN letters ON letters.outbox_id = o.id
  WHERE o.recipient_hash IN (
    SELECT :team_hash
    UNION
    SELECT team.recipient_hash
    FROM outbox own
    CROSS JOIN outbox team ON team.seq = own.seq + 1
    WHERE own.recipient_hash = :recipient_hash AND team.family = 'demo_request_team'
  )
)
SELECT kind, id, edits, bytes, text
FROM (
  SELECT *, sum(bytes) OVER (ORDER BY kind, id) - bytes AS bytes_before
  FROM (
    SELECT kind, id, edits, body AS text, iif(kind = 'team', {content_size}, length(CAST(body AS BLOB))) AS bytes
    FROM texts l
  )
  WHERE (kind, id) > (:after_kind, :after_id)
    AND (
      -- :word and :label are two literal parts of the address.
      (instr(lower(text), :word) AND instr(lower(text), :label))
      -- The address may also be spelled with JSON escapes or full-width characters.
      OR lower(text) GLOB '*\u00[3-7][0-9a]*'
      OR lower(text) GLOB '*\u00[46][b-f]*'
      OR lower(text) GLOB '*\uff[1-5]*'
      OR text GLOB '*[０-９Ａ-Ｚａ-ｚ]*'
      -- Compressed content, which is shorter than its size, may have the address in any spelling.
      OR length(CAST(text AS BLOB)) < bytes
    )
)
WHERE bytes_before < :bytes_max
ORDER BY kind, id
