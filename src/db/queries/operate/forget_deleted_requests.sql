-- Lets the mails that were just brought back be frozen anew, where their request was deleted when they ended. A batch
-- request that other mails have kept stays. Only those who were over max_per_recipient remain left out.
UPDATE outbox SET {without_request}, provider = NULL, provider_scope = NULL,
  left_out = (SELECT nullif(json_group_array(r.position), '[]') FROM outbox_recipients r
    CROSS JOIN outbox_recipient_counts c ON c.outbox_id = r.outbox_id AND c.recipient_hash = r.recipient_hash
    WHERE r.outbox_id = outbox.id AND c.stopped_at IS NOT NULL)
WHERE id IN (SELECT o.id FROM json_each(:decisions) d CROSS JOIN outbox o ON o.id = d.value ->> 'id'
  WHERE d.value ->> 'was' <> 'dead_letter' AND o.cause = 'retried_by_operator' AND o.request_sha256 IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM provider_requests WHERE id = o.request_id))
