-- Marks the ambiguous attempts of a mail as not accepted, for the verdict `not_sent`. A verdict is an operator's
-- decision about a mail whose outcome is `unknown`. A trigger then resets the mail's count of such attempts (`doubts`),
-- which must be 0 before it can become `failed`.
UPDATE attempts
SET ruled_out_at = :now
WHERE outbox_id = :id
  AND ruled_out_at IS NULL
  -- The outcomes that leave acceptance open: none recorded, an unclear one, or the provider's response that it already
  -- has a request with this idempotency key.
  AND (outcome IS NULL OR outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))
