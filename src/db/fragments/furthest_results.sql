-- Expression: NULL if the mail `o` has one recipient, or else a JSON list with an item for each: [id, status, cause,
-- delivery or '', 'unclear' or '']. That is the result of `o`, or of a copy for that person if it has got further or
-- is a newer attempt.
iif(
  EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id AND position > 0),
  (
    SELECT json_group_array(json(result))
    FROM (
      SELECT (
        WITH RECURSIVE copies (id) AS (
          SELECT o.id
          UNION
          SELECT child.id FROM copies CROSS JOIN outbox child ON child.copy_of = copies.id
        )
        SELECT json_array(m.id, m.status, m.cause, coalesce(m.delivery, ''), iif(m.is_unclear, 'unclear', ''))
        FROM copies
        CROSS JOIN outbox_people m ON m.id = copies.id AND m.person = o.person
        ORDER BY
          CASE
            WHEN m.delivery IN ('delivered', 'complained') THEN 1
            WHEN m.delivery IN ('failed', 'suppressed', 'bounced') THEN 5
            WHEN m.status IN ('sent', 'external') THEN 2
            WHEN m.status = 'unknown' THEN 3
            WHEN m.status IN ('pending', 'enqueued', 'processing', 'retry') THEN 4
            ELSE 6
          END,
          m.seq DESC
        LIMIT 1
      ) AS result
      FROM {its_people}
      ORDER BY o.position
    )
  ),
  NULL
)
