-- `sealpost forget` erases one person's data, and must also find their address outside their own mails. This statement
-- reads the next page of texts that may contain it, up to :bytes_max. Rust does the exact matching.
WITH texts (kind, id, edits, body) AS (
  -- Unreadable input that waits in the quarantine (`parking`).
  SELECT 'parked', hash, 0, body
  FROM parking
  WHERE state = 'parked' AND body <> ''
  UNION ALL
  -- Mail requests (`intent`) that apps inserted into `letterbox`: the refused ones, then the waiting ones. `edits`
  -- counts the changes to such a row, and is 0 for every other kind of text.
  SELECT 'refused', b.id, b.edits, b.intent
  FROM parking p
  CROSS JOIN letterbox b ON b.id = p.origin
  WHERE p.state = 'parked' AND p.source = 'letterbox' AND b.refused IS NOT NULL
  UNION ALL
  SELECT 'waiting', id, edits, intent
  FROM letterbox
  -- `seq > 0` is always true, and makes SQLite search an index instead of scanning.
  WHERE closed_at IS NULL AND seq > 0
  UNION ALL
  -- The content (`letters`) of notifications to the site's team about a submitted form, which name its sender.
  SELECT 'team', o.id, 0, body
  FROM outbox o
  CROSS JOIN letters ON letters.outbox_id = o.id
  WHERE o.recipient_hash IN (
    -- The team's current address, and its former ones: the notification about a demo request is recorded right after
    -- (`seq + 1`) the mail to the person, so it has the team's address at that time.
    SELECT :team_hash
    UNION
    SELECT team.recipient_hash
    FROM outbox confirmation
    CROSS JOIN outbox team ON team.seq = confirmation.seq + 1
    WHERE confirmation.recipient_hash = :recipient_hash AND team.family = 'demo_request_team'
  )
)
SELECT kind, id, edits, bytes, text
FROM (
  SELECT *, sum(bytes) OVER (ORDER BY kind, id) - bytes AS bytes_before
  FROM (
    -- {content_size} is the uncompressed size of the content `l` in bytes.
    SELECT kind, id, edits, body AS text, iif(kind = 'team', {content_size}, length(CAST(body AS BLOB))) AS bytes
    FROM texts l
  )
  WHERE (kind, id) > (:after_kind, :after_id)
    AND (
      -- :word comes from before the address's @, and :label from its domain.
      (instr(lower(text), :word) AND instr(lower(text), :label))
      -- Letters and digits may also be spelled as JSON escapes or full-width characters.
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
