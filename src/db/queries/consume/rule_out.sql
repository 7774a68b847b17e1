-- Marks earlier attempts as certainly not accepted (`ruled_out_at`), when a Worker saves its results.
--
-- Example: the first attempt times out, so the mail may have been sent. The provider refuses the second because the
-- request is invalid. Both sent the same bytes, so the first cannot have been accepted either, and the mail's outcome
-- is certain again.
--
-- Each item `change` of :changes has a mail's `id` and the `attempt` that was refused in this way. The Worker must
-- still have the mail locked with :token. `request_id` identifies the stored bytes of a provider request, which may
-- carry several mails.
UPDATE attempts
SET ruled_out_at = :now
WHERE
  outbox_id IN (
    -- Step 1: the requests that the refused attempts sent.
    WITH refused AS NOT MATERIALIZED (
      SELECT DISTINCT request_id
      FROM json_each(:changes) change
      CROSS JOIN attempts ON attempts.id = change.value ->> 'attempt'
    ),
    -- Step 2: those of them with no sign of an earlier acceptance. A sign on any mail `m` of the request outweighs the
    -- refusal. {shows_acceptance} looks for one in the mail's state and in the responses to its attempts.
    never_accepted AS (
      SELECT request_id
      FROM refused
      WHERE NOT EXISTS (SELECT 1 FROM outbox m WHERE m.request_id = refused.request_id AND {shows_acceptance})
    )
    -- Step 3: the mails of :changes that belong to those requests.
    SELECT o.id
    FROM json_each(:changes) change
    CROSS JOIN outbox o ON o.id = change.value ->> 'id'
    WHERE o.claim_token = :token AND o.request_id IN never_accepted
  )
  -- Step 4: those mails' attempts whose outcome is missing or unclear. They must have sent the mail's current request,
  -- because the refusal proves nothing about other bytes.
  AND request_id = (SELECT request_id FROM outbox WHERE id = attempts.outbox_id)
  AND ruled_out_at IS NULL
  AND (outcome IS NULL OR outcome = 'ambiguous')
