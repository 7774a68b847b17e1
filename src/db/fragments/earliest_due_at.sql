-- Expression for statistics: when the longest wait of an unsent mail began, or NULL. It includes the mails that
-- Sealpost's own pauses hold.
(
  -- The families with paused mails. Each step jumps to the next in an index.
  WITH RECURSIVE paused_families (name) AS (
    SELECT '' WHERE (SELECT count(*) FROM pauses WHERE set_by = 'system') > 0
    UNION ALL
    SELECT (SELECT min(family) FROM paused_mails WHERE family > name) FROM paused_families WHERE name IS NOT NULL
  )
  SELECT min((SELECT {wait_began_at} FROM open_mails o WHERE o.id = longest.id))
  FROM (
    SELECT id
    FROM ({overdue_mails} LIMIT 1)
    UNION ALL
    -- Every tick runs this, so only each family's 20 oldest paused mails are read.
    SELECT oldest.id
    FROM paused_families
    CROSS JOIN outbox oldest ON oldest.seq IN (SELECT seq FROM paused_mails WHERE family = name ORDER BY seq LIMIT 20)
  ) AS longest
)
