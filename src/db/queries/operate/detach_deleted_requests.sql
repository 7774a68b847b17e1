-- Lets the failed or purged mails that retry_dead.sql has just revived be rendered again, if their stored provider
-- request was deleted when they ended. A batch request that still exists for other mails is kept.
--
-- - `request_sha256` is NULL until the mail's provider request is frozen (stored for all attempts).
-- - `left_out` lists the positions of the recipients who are excluded from the mail.
UPDATE outbox
SET
  {without_request}, provider = NULL, provider_scope = NULL,
  -- Only the recipients who were over `max_per_recipient` stay excluded.
  left_out = (
    SELECT nullif(json_group_array(r.position), '[]')
    FROM outbox_recipients r
    CROSS JOIN outbox_recipient_counts c ON c.outbox_id = r.outbox_id AND c.recipient_hash = r.recipient_hash
    WHERE r.outbox_id = outbox.id AND c.stopped_at IS NOT NULL
  )
WHERE id IN (
  SELECT o.id
  FROM json_each(:decisions) d
  CROSS JOIN outbox o ON o.id = d.value ->> 'id'
  WHERE d.value ->> 'was' <> 'dead_letter'
    AND o.cause = 'retried_by_operator'
    AND o.request_sha256 IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM provider_requests WHERE id = o.request_id)
)
