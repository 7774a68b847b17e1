-- Reads the details of the mail :id for display, without personal data. ("Intent" is the API's word for a requested
-- mail.)
SELECT
  id, seq, family, revision, status, cause, dead_class, delivery, delivery_at, delivery_detail, resend,
  replay_batch, resolved_at, attempt_count, publish_count, claim_count, pruned_at, app_tokens, called_off_at,
  not_before, not_after, provider, provider_message_id, last_error, created_at, updated_at, settled_at, app,
  -- `doubts` counts the attempts that the provider may have accepted, as after a timeout. With `at_least_once`, such a
  -- mail is also sent through the fallback provider, at the risk of a duplicate. These two sends of one mail are its
  -- first and second copy. `first_copy_provider` is NULL for all other mails.
  doubts, first_copy_provider,
  -- The original, if an operator created this mail by sending another one again.
  copy_of AS resend_of,
  -- The provider request, if the mail shares it with others. A request for one mail has that mail's idempotency key as
  -- its id.
  iif(request_id <> idempotency_key, request_id, NULL) AS batch_id,
  {next_attempt} AS next_attempt_at,
  -- A mail with a single recipient has no row in `outbox_recipients`.
  max(1, (SELECT count(*) FROM outbox_recipients r WHERE r.outbox_id = o.id)) AS recipients,
  -- `left_out` lists the recipients who are excluded from the mail.
  coalesce(json_array_length(left_out), 0) AS recipients_left_out,
  (SELECT count(*) FROM outbox_recipients WHERE outbox_id = :id AND cause = 'recipient_limit') AS recipients_limited,
  -- If an operator has sent another mail in place of this one, the app still knows only this id, and so is told the
  -- other mail's state. {reported_mail_seq} picks the mail whose state is reported. `state_of` is that mail's id, or
  -- NULL if it is this mail itself.
  (SELECT reported.id FROM outbox reported WHERE reported.seq = nullif({reported_mail_seq}, o.seq)) AS state_of,
  -- {state} is the state that operators see, such as 'waiting' or 'delivered'.
  {state} AS state,
  -- The provider that has, or may have, accepted the second copy. The view `possible_attempts` lists the attempts that
  -- were, or may have been, accepted.
  CASE WHEN first_copy_provider IS NOT NULL THEN coalesce(
    (SELECT a.provider FROM possible_attempts a WHERE a.outbox_id = o.id AND a.request_id = o.request_id),
    CASE WHEN status = 'sent' AND provider <> first_copy_provider THEN provider END
  ) END AS second_copy_provider,
  (
    -- When the recipient first unsubscribed through this mail.
    SELECT min(h.at)
    FROM suppression_history h
    WHERE h.recipient_hash = o.recipient_hash
      AND h.outbox_id = o.id
      AND h.change = 'suppressed'
      AND h.reason = 'unsubscribed'
  ) AS unsubscribed_at
FROM outbox o
WHERE id = :id
