-- The next texts that may name this person, until :bytes_max is reached: unreadable input, letters in the letterbox,
-- and letters to the team. The program decides; this only leaves out texts that cannot have the address. The team's
-- mail about a demo request is recorded right after the person's own, which gives the team's address of that time.
-- A compressed letter, which is shorter than its size, may have the address in any spelling.
WITH texts (kind, id, edits, body) AS (
  SELECT 'parked', hash, 0, body FROM parking WHERE state = 'parked' AND body <> ''
  UNION ALL SELECT 'refused', b.id, b.edits, b.intent FROM parking p CROSS JOIN letterbox b ON b.id = p.origin
  WHERE p.state = 'parked' AND p.source = 'letterbox' AND b.refused IS NOT NULL
  UNION ALL SELECT 'waiting', id, edits, intent FROM letterbox WHERE closed_at IS NULL AND seq > 0
  UNION ALL SELECT 'team', o.id, 0, body FROM outbox o CROSS JOIN letters ON letters.outbox_id = o.id
  WHERE o.recipient_hash IN (SELECT :team_hash UNION SELECT team.recipient_hash
    FROM outbox own CROSS JOIN outbox team ON team.seq = own.seq + 1
    WHERE own.recipient_hash = :recipient_hash AND team.family = 'demo_request_team'))
SELECT kind, id, edits, bytes, text
FROM (SELECT *, sum(bytes) OVER (ORDER BY kind, id) - bytes AS bytes_before
  FROM (SELECT kind, id, edits, body AS text,
    iif(kind = 'team', {content_size}, length(CAST(body AS BLOB))) AS bytes FROM texts l)
  WHERE (kind, id) > (:after_kind, :after_id) AND ((instr(lower(text), :word) AND instr(lower(text), :label))
    OR lower(text) GLOB '*\u00[3-7][0-9a]*' OR lower(text) GLOB '*\u00[46][b-f]*' OR lower(text) GLOB '*\uff[1-5]*'
    OR text GLOB '*[０-９Ａ-Ｚａ-ｚ]*' OR length(CAST(text AS BLOB)) < bytes))
WHERE bytes_before < :bytes_max
ORDER BY kind, id
