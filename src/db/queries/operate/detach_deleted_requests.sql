-- When an operator retries a mail whose provider request is gone, the mail must be rendered again. A request is built
-- once, stored for all attempts, and deleted when the mail fails or is canceled. The mail's row still refers to it
-- then, so this statement clears those references.
--
-- Each item `d` of :decisions has a mail's `id` and its status before the retry (`was`).
UPDATE outbox
SET
  -- {without_request} clears the request's columns, and replaces an idempotency key that the provider has seen.
  {without_request}, provider = NULL, provider_scope = NULL,
  -- `left_out` lists the positions of the recipients whom the old request omitted, such as blocked addresses. They are
  -- considered afresh, except for those who were over the limit on mails to one person (`stopped_at`).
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
  -- A dead letter (an unsent mail that waits for an operator) has not failed or been canceled, so it keeps its request.
  WHERE d.value ->> 'was' <> 'dead_letter'
    -- retry_dead.sql has just given this cause to the mails that it did retry. It may have skipped others.
    AND o.cause = 'retried_by_operator'
    -- The mail had a request, and it is gone. A batch request may still exist for other mails.
    AND o.request_sha256 IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM provider_requests WHERE id = o.request_id)
)
